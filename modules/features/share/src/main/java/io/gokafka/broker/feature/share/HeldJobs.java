package io.gokafka.broker.feature.share;

import io.gokafka.broker.extension.FeatureMetrics;
import io.gokafka.broker.http.Exposition;
import io.gokafka.broker.text.Printable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports the unfinished jobs that delay retention, or that a limit will soon delete, in the partitions that this broker leads.
 *
 * <p>Threading: thread-safe; does not block.
 */
final class HeldJobs implements FeatureMetrics {
    /** The threshold of the {@code GokafkaJobsNearDeletion} alert. */
    private static final double NEAR_LIMIT = 0.5;

    private static final int MAX_WARNINGS = 5;

    /**
     * The unfinished jobs in a partition or a topic.
     *
     * @param queue the queue that is furthest behind
     * @param isConfirmed false if that queue's coordinators do not respond
     * @param heldBytes see {@link io.gokafka.broker.partition.Expiry#heldBytes}
     * @param usedRatio see {@link io.gokafka.broker.partition.Expiry#usedRatio}
     */
    record Backlog(String topic, String queue, boolean isConfirmed, long heldBytes, double usedRatio) {
        private static final Comparator<Backlog> URGENCY =
                Comparator.comparingDouble(Backlog::usedRatio).thenComparingLong(Backlog::heldBytes);

        private Backlog plus(Backlog other) {
            Backlog worse = URGENCY.compare(this, other) >= 0 ? this : other;
            return new Backlog(topic, worse.queue, worse.isConfirmed, heldBytes + other.heldBytes, worse.usedRatio);
        }
    }

    private volatile List<Backlog> topics = List.of();

    /** Replaces the previous report. */
    void report(List<Backlog> partitions) {
        Map<String, Backlog> sums = new TreeMap<>();
        partitions.forEach(each -> sums.merge(each.topic(), each, Backlog::plus));
        topics = List.copyOf(sums.values());
    }

    @Override
    public void writeTo(Exposition out, Collected cluster) {
        List<Backlog> visible = topics.stream()
                .filter(each -> !cluster.hidesTopic().test(each.topic()))
                .toList();
        if (visible.isEmpty()) {
            return;
        }
        Exposition held = out.gauge(
                "gokafka_queue_retention_held_bytes", "Bytes past retention.ms that are kept for unfinished jobs.");
        held.addEach(visible, each -> held.add(each.heldBytes(), "topic", each.topic()));
        Exposition used = out.gauge(
                "gokafka_queue_retention_used_ratio",
                "How close the oldest unfinished job is to a size or age limit that deletes it at 1.");
        used.addEach(visible, each -> used.add(each.usedRatio(), "topic", each.topic()));
    }

    /** The warnings for {@code gokafka status}. */
    List<String> warnings() {
        return topics.stream()
                .filter(each -> each.usedRatio() >= NEAR_LIMIT || each.heldBytes() > 0)
                .sorted(Backlog.URGENCY.reversed())
                .limit(MAX_WARNINGS)
                .map(HeldJobs::warning)
                .toList();
    }

    private static String warning(Backlog backlog) {
        String queue = "queue '" + Printable.text(backlog.queue()) + "'";
        if (backlog.usedRatio() >= NEAR_LIMIT) {
            return "The unfinished jobs of " + queue + " have reached " + Math.round(100 * backlog.usedRatio())
                    + "% of the size or age at which topic '" + backlog.topic()
                    + "' deletes them. Add workers, or raise the topic's retention.bytes or queue.retention.ms.";
        }
        return "Topic '" + backlog.topic() + "' is keeping records beyond its retention.ms because "
                + (backlog.isConfirmed()
                        ? queue + " has not finished them. Start its workers, or delete the queue if it is unused."
                        : "the coordinator of " + queue + " is not responding. Start any brokers that are down.");
    }
}

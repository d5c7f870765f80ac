package io.gokafka.cli.command.shared;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.client.Topics;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Finds how far a partition can be read, and whether an open transaction hides the rest. Its methods block. */
public record PartitionEnds(Topics topics, Isolation isolation) {
    /** Transactions on a busy topic commit several times a second, and are not worth a warning. */
    private static final Duration COMMIT_WAIT = Duration.ofSeconds(2);

    private static final Duration COMMIT_CHECK = Duration.ofMillis(100);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(10);

    /**
     * The end of a partition at one moment.
     *
     * @param readable below {@code highWatermark} if an open transaction starts there
     */
    public record End(TopicPartition partition, long readable, long highWatermark) {
        public boolean isBlocked() {
            return readable < highWatermark;
        }

        String describe() {
            return partition + " at offset " + readable + " of " + highWatermark;
        }
    }

    /** The current ends, after giving open transactions a moment to finish. */
    public List<End> of(Collection<TopicPartition> partitions) {
        List<End> ends = ClusterAccess.each(partitions, this::now);
        Deadline deadline = Deadline.in(COMMIT_WAIT);
        while (ends.stream().anyMatch(End::isBlocked) && !deadline.passed()) {
            LockSupport.parkNanos(COMMIT_CHECK.toNanos());
            ends = ClusterAccess.each(ends, end -> end.isBlocked() ? upTo(end.partition(), end.highWatermark()) : end);
        }
        return ends;
    }

    private End now(TopicPartition partition) {
        long highWatermark = topics.offset(partition, new ListOffsets.Query.Latest(), Isolation.READ_UNCOMMITTED);
        return isolation == Isolation.READ_COMMITTED
                ? upTo(partition, highWatermark)
                : new End(partition, highWatermark, highWatermark);
    }

    private End upTo(TopicPartition partition, long highWatermark) {
        long stable = topics.offset(partition, new ListOffsets.Query.Latest(), Isolation.READ_COMMITTED);
        return new End(partition, Math.min(stable, highWatermark), highWatermark);
    }

    /** Reports each transaction that blocks a partition once, until the thread is interrupted. */
    public void watch(List<TopicPartition> partitions, Consumer<String> warning) {
        Map<TopicPartition, Long> reported = new HashMap<>();
        try {
            while (isolation == Isolation.READ_COMMITTED) {
                try {
                    List<End> blocked = of(partitions).stream()
                            .filter(end ->
                                    end.isBlocked() && reported.getOrDefault(end.partition(), -1L) != end.readable())
                            .toList();
                    blocked.forEach(end -> reported.put(end.partition(), end.readable()));
                    explain(blocked).ifPresent(warning);
                } catch (RuntimeException _) {
                    // Either an outage, which the consumer reports, or the command has closed its client.
                }
                Thread.sleep(WATCH_INTERVAL);
            }
        } catch (InterruptedException _) {
            // The command is ending.
        }
    }

    /** The warning about blocked partitions; empty if there are none. */
    public static Optional<String> explain(List<End> blocked) {
        return blocked.stream()
                .findFirst()
                .map(first -> "an open transaction blocks " + first.describe()
                        + (blocked.size() > 1 ? ", and " + (blocked.size() - 1) + " more of the partitions" : "")
                        + ". The later records can be read once it ends; see 'gokafka transactions list', or pass"
                        + " --isolation read_uncommitted to include open and aborted transactions");
    }
}

package io.gokafka.broker.feature.schedule;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Remembers and logs why producers were refused, because kcat and other clients show only an error's code. Safe for use by several threads. */
final class RecentRefusals {
    private static final System.Logger LOG = System.getLogger(RecentRefusals.class.getName());
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
    private static final Duration SHOWN_FOR = Duration.ofMinutes(10);
    private static final int MAX_PARTITIONS = 1000;

    private record Refusal(String message, long atNanos) {}

    private final SequencedMap<TopicPartition, Refusal> last = new LinkedHashMap<>();
    private long nextLogNanos = System.nanoTime();

    synchronized void note(TopicPartition partition, RequestException refusal) {
        long now = System.nanoTime();
        last.putLast(partition, new Refusal(refusal.failure().message(), now));
        if (last.size() > MAX_PARTITIONS) {
            last.pollFirstEntry();
        }
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL.toNanos();
            LOG.log(System.Logger.Level.WARNING, "{0}", refusal.getMessage());
        }
    }

    /** The message of a partition's last refusal; empty without a recent refusal. */
    synchronized String of(TopicPartition partition) {
        Refusal refusal = last.get(partition);
        return refusal == null || System.nanoTime() - refusal.atNanos() > SHOWN_FOR.toNanos() ? "" : refusal.message();
    }
}

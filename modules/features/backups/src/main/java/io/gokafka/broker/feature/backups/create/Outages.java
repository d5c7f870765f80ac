package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Tracks how long each partition has been leaderless, across the attempts of one backup. Not thread-safe. */
final class Outages {
    /** A partition that has been leaderless for this long is left out. An election is much faster. */
    static final Duration LEAVE_OUT_AFTER = Duration.ofSeconds(15);

    /** A planned leadership transfer is faster than this. */
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(2);

    private final LongSupplier nanos;
    private Map<TopicPartition, Long> since = Map.of();
    private long observedAt;

    Outages(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records the full set of partitions that are leaderless now. */
    void observe(Collection<TopicPartition> leaderless) {
        observedAt = nanos.getAsLong();
        Map<TopicPartition, Long> now = new LinkedHashMap<>();
        leaderless.forEach(partition -> now.put(partition, since.getOrDefault(partition, observedAt)));
        since = now;
    }

    /** The leaderless partitions that are still worth waiting for. */
    List<TopicPartition> awaited() {
        return since.keySet().stream()
                .filter(partition -> !exceeds(partition, LEAVE_OUT_AFTER))
                .toList();
    }

    /** Whether the backup is waiting for a failover, as opposed to a planned transfer. */
    boolean awaitsFailover() {
        return awaited().stream().anyMatch(partition -> exceeds(partition, HANDOVER_TIME));
    }

    private boolean exceeds(TopicPartition partition, Duration time) {
        return observedAt - since.getOrDefault(partition, observedAt) > time.toNanos();
    }
}

package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** For how long each partition has had no leader, over the attempts of one backup. For one thread. */
final class Outages {
    /** After this time without a leader, a partition is left out. An election takes much less. */
    static final Duration LEAVE_OUT_AFTER = Duration.ofSeconds(15);

    /** A planned change of the leader takes less. */
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(2);

    private final LongSupplier nanos;
    private Map<TopicPartition, Long> since = Map.of();
    private long observedAt;

    Outages(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Takes all partitions that have no leader now. */
    void observe(Collection<TopicPartition> leaderless) {
        observedAt = nanos.getAsLong();
        Map<TopicPartition, Long> now = new LinkedHashMap<>();
        leaderless.forEach(partition -> now.put(partition, since.getOrDefault(partition, observedAt)));
        since = now;
    }

    /** The partitions without a leader that must not be left out yet. */
    List<TopicPartition> awaited() {
        return since.keySet().stream()
                .filter(partition -> !exceeds(partition, LEAVE_OUT_AFTER))
                .toList();
    }

    /** Whether the backup waits for more than handovers. */
    boolean awaitsFailover() {
        return awaited().stream().anyMatch(partition -> exceeds(partition, HANDOVER_TIME));
    }

    private boolean exceeds(TopicPartition partition, Duration time) {
        return observedAt - since.getOrDefault(partition, observedAt) > time.toNanos();
    }
}

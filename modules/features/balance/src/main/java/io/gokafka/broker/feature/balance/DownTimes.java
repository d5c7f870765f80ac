package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks how long the metadata leader has seen each broker down. Only observed time counts: a new leader starts at zero, and time spent
 * frozen or without a majority is ignored. Not thread-safe.
 */
final class DownTimes {
    /** A longer gap between observations means that this broker was not watching. */
    private static final long MAX_GAP_NANOS = Duration.ofSeconds(5).toNanos();

    private Map<BrokerId, Long> downNanos = Map.of();
    private long lookedAt;

    /**
     * Adds the time since the last observation. A drained broker's time starts when the drain ends.
     *
     * @param now a {@link System#nanoTime} value
     */
    void look(List<BrokerInfo> brokers, BalanceImage balance, long now) {
        long gap = Math.clamp(now - lookedAt, 0, MAX_GAP_NANOS);
        Map<BrokerId, Long> counted = new HashMap<>();
        for (BrokerInfo broker : brokers) {
            BrokerId id = broker.id();
            if (!broker.alive()
                    && !broker.leaving()
                    && !balance.drained().contains(id)
                    && !balance.lost().contains(id)) {
                Long before = downNanos.get(id);
                counted.put(id, before == null ? 0 : before + gap);
            }
        }
        downNanos = counted;
        lookedAt = now;
    }

    Duration of(BrokerId broker) {
        return Duration.ofNanos(downNanos.getOrDefault(broker, 0L));
    }

    Set<BrokerId> atLeast(Duration time) {
        return downNanos.keySet().stream()
                .filter(broker -> of(broker).compareTo(time) >= 0)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Resets the time of brokers that another broker can still reach. */
    void restart(Set<BrokerId> brokers) {
        downNanos = new HashMap<>(downNanos);
        downNanos.keySet().removeAll(brokers);
    }
}

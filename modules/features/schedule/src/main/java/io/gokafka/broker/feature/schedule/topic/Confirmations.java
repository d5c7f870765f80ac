package io.gokafka.broker.feature.schedule.topic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * When each standby last confirmed that it has not taken over. Kept only in memory, and dropped when this broker loses touch with its
 * cluster, because a failover may follow any outage.
 *
 * <p>Threading: thread-safe.
 */
final class Confirmations {
    /** Longer than an election, and shorter than a failover takes an operator. */
    static final Duration OUTAGE = Duration.ofSeconds(10);

    private final LongSupplier nanos;
    private final Map<String, Long> confirmedAt = new HashMap<>();
    private long inTouchAt;

    /** {@code nanos} is a monotonic clock. */
    Confirmations(LongSupplier nanos) {
        this.nanos = nanos;
        this.inTouchAt = nanos.getAsLong();
    }

    /** Notes that this broker can reach a metadata leader. */
    synchronized void noteInTouch() {
        dropAfterOutage();
        inTouchAt = nanos.getAsLong();
    }

    /** Notes a confirmation that this broker or another one received some time ago. */
    synchronized void confirm(String standby, Duration age) {
        confirmedAt.merge(standby, nanos.getAsLong() - age.toNanos(), (old, now) -> now - old > 0 ? now : old);
    }

    /** The time since a standby's last confirmation; empty if there has been none since the last outage. */
    synchronized Optional<Duration> age(String standby) {
        dropAfterOutage();
        return Optional.ofNullable(confirmedAt.get(standby)).map(at -> Duration.ofNanos(nanos.getAsLong() - at));
    }

    synchronized void keepOnly(Set<String> standbys) {
        confirmedAt.keySet().retainAll(standbys);
    }

    private void dropAfterOutage() {
        if (nanos.getAsLong() - inTouchAt > OUTAGE.toNanos()) {
            confirmedAt.clear();
        }
    }
}

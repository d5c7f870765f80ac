package io.gokafka.raft.health;

import java.time.Duration;
import java.util.OptionalLong;

/** Spreads a broker's transfers to preferred leaders over time, because writes wait during each election. Safe for use by several threads. */
final class HandBackTurns {
    private static final long GAP_NANOS = Duration.ofMillis(40).toNanos();

    /** Further turns fill the same time again, so thousands of leaderships do not take minutes. */
    private static final long LONGEST_WAIT_NANOS = Duration.ofSeconds(4).toNanos();

    private OptionalLong next = OptionalLong.empty();

    /** Returns the time until the reserved turn. */
    synchronized Duration reserve(long now) {
        long wait = Math.max(0, next.orElse(now) - now) % LONGEST_WAIT_NANOS;
        next = OptionalLong.of(now + wait + GAP_NANOS);
        return Duration.ofNanos(wait);
    }
}

package io.gokafka.common.time;

import java.time.Duration;

/**
 * A point in time on the monotonic clock, by which something must be done. Immutable.
 *
 * @param nanos a value of {@link System#nanoTime}
 */
public record Deadline(long nanos) {
    /** Far enough away to mean never, but near enough not to overflow. */
    private static final Duration NEVER = Duration.ofDays(36_500);

    /** The deadline that is this long from now. */
    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + nanosOf(time));
    }

    /** A duration in nanoseconds, capped so that it can be added to the clock. */
    public static long nanosOf(Duration time) {
        return (time.compareTo(NEVER) < 0 ? time : NEVER).toNanos();
    }

    /** Whether the deadline has passed. */
    public boolean passed() {
        return remainingNanos() <= 0;
    }

    /** The nanoseconds left, which are zero or negative once the deadline has passed. */
    public long remainingNanos() {
        return nanos - System.nanoTime();
    }

    /** The time left, which is zero once the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, remainingNanos()));
    }

    /** The time left, capped at {@code atMost}. It is at least 1 ms, because a timeout must be positive. */
    public Duration remaining(Duration atMost) {
        return Duration.ofNanos(Math.clamp(remainingNanos(), 1_000_000, Math.max(1_000_000, nanosOf(atMost))));
    }
}

package io.gokafka.broker.feature.group.classic;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The two clocks of classic groups. Timeouts use the monotonic one.
 *
 * @param nanos a monotonic clock, such as {@link System#nanoTime}
 * @param millis the wall clock, in epoch milliseconds
 */
public record ClassicClock(LongSupplier nanos, LongSupplier millis) {
    /** The monotonic time that is this far from now. */
    long in(Duration ahead) {
        return nanos.getAsLong() + ahead.toNanos();
    }

    /** Whether a time returned by {@link #in} has been reached. */
    boolean isPast(long moment) {
        return nanos.getAsLong() - moment >= 0;
    }
}

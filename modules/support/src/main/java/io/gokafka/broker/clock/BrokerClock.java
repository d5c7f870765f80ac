package io.gokafka.broker.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The wall-clock time as a broker uses it. Use {@link #millis} for timestamps that the broker stores, and {@link #reachedMillis} or {@link
 * #isUnusedFor} for anything that deletes or delivers by time.
 *
 * <p>Thread-safe, and never blocks.
 */
public interface BrokerClock extends InstantSource {
    /** The {@link #reachedMillis} of a broker that does not know the time. At the epoch, no record is old enough to delete. */
    long UNKNOWN = 0;

    /** The source itself if it is a broker clock, or else a clock that trusts the source. */
    static BrokerClock of(InstantSource source) {
        return source instanceof BrokerClock clock ? clock : source::instant;
    }

    /** A monotonic clock that starts at the machine's time. For durations that are not stored. */
    static InstantSource steady() {
        Instant start = Instant.now();
        long startNanos = System.nanoTime();
        return () -> start.plusNanos(System.nanoTime() - startNanos);
    }

    /**
     * A time that has definitely been reached, in milliseconds since the epoch, or {@link #UNKNOWN}. It is earlier than {@link #millis}
     * only while the time is uncertain.
     */
    default long reachedMillis() {
        return millis();
    }

    /** Like {@link #reachedMillis}, minus the fraction of a second by which this machine's clock may be ahead and still count as correct. */
    default long strictlyReachedMillis() {
        return reachedMillis();
    }

    /** The machine's time while a jump of its clock has yet to be compared with the other brokers; otherwise {@link #millis}. */
    default long millisAfterJump() {
        return millis();
    }

    /**
     * Whether something has gone unused for this long, not counting outages, during which clients could not use it.
     *
     * @param lastUse in milliseconds since the epoch
     */
    default boolean isUnusedFor(Duration span, long lastUse) {
        return lastUse <= reachedMillis() - span.toMillis();
    }
}

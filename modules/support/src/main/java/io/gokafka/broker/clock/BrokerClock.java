package io.gokafka.broker.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The time of day as a broker uses it. {@link #millis} is for the times that the broker stores. Whatever deletes or delivers by time asks
 * {@link #reachedMillis} or {@link #isUnusedFor}.
 *
 * <p>Threading: safe for use by several threads; nothing waits.
 */
public interface BrokerClock extends InstantSource {
    /** The {@link #reachedMillis} of a broker that does not know the time. No record is old at the beginning of 1970. */
    long UNKNOWN = 0;

    /** The source itself if it is a broker's clock; otherwise a clock that believes the source. */
    static BrokerClock of(InstantSource source) {
        return source instanceof BrokerClock clock ? clock : source::instant;
    }

    /** A clock that begins at the machine's time and never jumps. For spans of time that are not stored. */
    static InstantSource steady() {
        Instant start = Instant.now();
        long startNanos = System.nanoTime();
        return () -> start.plusNanos(System.nanoTime() - startNanos);
    }

    /** A time that has surely come, in milliseconds since 1970, or {@link #UNKNOWN}. Earlier than {@link #millis} only while the time is in doubt. */
    default long reachedMillis() {
        return millis();
    }

    /** As {@link #reachedMillis}, without the seconds by which this machine's clock may be ahead and still count as right. */
    default long strictlyReachedMillis() {
        return reachedMillis();
    }

    /** The machine's time while a jump of the machine's clock is yet to be compared with the other brokers; otherwise {@link #millis}. */
    default long millisAfterJump() {
        return millis();
    }

    /**
     * Whether clients have had a span of time to use something again. Outages do not count.
     *
     * @param lastUse milliseconds since 1970
     */
    default boolean isUnusedFor(Duration span, long lastUse) {
        return lastUse <= reachedMillis() - span.toMillis();
    }
}

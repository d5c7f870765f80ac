package io.gokafka.raft.replica;

/**
 * Tells whether many groups of a broker elect at the same time: after partitions were created, or after a broker has died. Answers then come late
 * because the brokers are busy. To ask again at the usual times would make them busier.
 *
 * <p><b>Threading.</b> Safe for use by several threads. Times are those of {@link Timers#nanos}.
 */
public final class ElectionRate {
    /** So many events within a second are many. */
    public static final int MANY = 64;

    private static final long SECOND_NANOS = 1_000_000_000;

    private long countedSince;
    private int events;
    private volatile long highUntil;

    /** A rate that is low. */
    public ElectionRate(long now) {
        countedSince = now;
        highUntil = now;
    }

    /** A group was opened, has lost its leader, or has stored a vote. */
    public synchronized void count(long now) {
        if (now - countedSince > SECOND_NANOS) {
            countedSince = now;
            events = 0;
        }
        if (++events >= MANY) {
            highUntil = now + SECOND_NANOS;
        }
    }

    /** Whether there were many events within a second, and that was less than a second ago. */
    public boolean isHigh(long now) {
        return highUntil - now > 0;
    }
}

package io.gokafka.consensus.jgroups.stack;

import java.util.function.LongSupplier;

/**
 * How long a sending thread rests after a packet. While many groups are opened, each of their small messages would travel alone, and wake
 * several threads on both brokers. A short rest lets them share packets. At all other times there is none.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class SendPause {
    static final long NANOS = 4_000_000;

    /** So many groups within a second are many. */
    static final int MANY = 64;

    /** A packet with that much payload carries records, and more of them may be waiting. */
    static final int LARGE_BYTES = 16 << 10;

    private static final long SECOND_NANOS = 1_000_000_000;

    private final LongSupplier nanos;
    private long countedSince;
    private int opened;
    private volatile long until;

    SendPause(LongSupplier nanos) {
        this.nanos = nanos;
        countedSince = nanos.getAsLong();
        until = countedSince;
    }

    synchronized void groupOpened() {
        long now = nanos.getAsLong();
        if (now - countedSince > SECOND_NANOS) {
            countedSince = now;
            opened = 0;
        }
        if (++opened >= MANY) {
            until = now + SECOND_NANOS;
        }
    }

    /** Nanoseconds to rest after a packet with so many bytes of payload; mostly 0. */
    long after(long bytes) {
        return bytes < LARGE_BYTES && until - nanos.getAsLong() > 0 ? NANOS : 0;
    }
}

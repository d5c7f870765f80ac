package io.gokafka.raft.replica;

import io.gokafka.api.consensus.Throttles;

/**
 * A limit of bytes a second. Bytes are counted when they go, and the next bytes wait until time has paid that debt. So a message of any size
 * can pass, and the rate holds on average.
 *
 * <p>For one thread at a time. Times are of {@link Timers#nanos}.
 */
final class RateLimit {
    /** At most this much unused time is saved up, because timers and reads are late on a busy broker. */
    private static final double SAVED_SECONDS = 0.1;

    /** Forced bytes hold the other copies back for at most this time after the last forced message. */
    private static final double FORCED_SECONDS = 1;

    private long rate;
    private double debt;
    private long paidAt;

    RateLimit(long rate, long now) {
        this.rate = rate;
        this.paidAt = now;
    }

    /** In bytes a second. */
    long rate() {
        return rate;
    }

    /** The debt stays, and is paid at the new rate. */
    void setRate(long bytesPerSecond, long now) {
        pay(now);
        rate = bytesPerSecond;
    }

    /** Counts bytes; a negative number takes back what was counted. */
    void add(long bytes, long now) {
        pay(now);
        debt += bytes;
    }

    /** Counts bytes that did not wait. Those can exceed the rate for hours, so their debt is capped. */
    void addForced(long bytes, long now) {
        pay(now);
        debt = Math.max(debt, Math.min(debt + bytes, rate * FORCED_SECONDS));
    }

    /** Raises the debt to what another broker has counted. */
    void raiseTo(long bytes, long now) {
        pay(now);
        debt = Math.max(debt, (double) bytes);
    }

    /** The debt in bytes; negative when unused time is saved up. */
    long debt(long now) {
        pay(now);
        return (long) debt;
    }

    /** How long the next bytes have to wait; 0 when they may go. */
    long nanosToWait(long now) {
        pay(now);
        return debt <= 0 ? 0 : (long) Math.ceil(debt * 1e9 / rate);
    }

    private void pay(long now) {
        debt = rate == Throttles.UNLIMITED ? 0 : Math.max(-SAVED_SECONDS * rate, debt - (now - paidAt) / 1e9 * rate);
        paidAt = now;
    }
}

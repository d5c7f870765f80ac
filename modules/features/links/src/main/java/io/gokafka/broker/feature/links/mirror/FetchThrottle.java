package io.gokafka.broker.feature.links.mirror;

/**
 * Throttles one link on one broker. A response's size is known only afterward, so the link waits until the last response is paid for. Not
 * thread-safe.
 */
final class FetchThrottle {
    private static final int MIN_FETCH = 4 << 10;
    private static final int FETCHES_A_SECOND = 4;

    private double bytesPerSecond;
    private double debt;
    private long paidAt;

    /** @param now the monotonic clock, in nanoseconds */
    FetchThrottle(long now) {
        this.paidAt = now;
    }

    /**
     * How long to wait before the next fetch, in nanoseconds.
     *
     * @param limit in bytes per second from now on; 0 for unlimited
     */
    long waitNanos(double limit, long now) {
        // A fetch's own duration is credited, but a longer pause earns no burst.
        debt = Math.max(-limit / FETCHES_A_SECOND, debt - bytesPerSecond * (now - paidAt) / 1e9);
        paidAt = now;
        bytesPerSecond = limit;
        if (limit == 0) {
            debt = 0;
        }
        return debt <= 0 ? 0 : (long) Math.ceil(debt / limit * 1e9);
    }

    /** The size of the next fetch. */
    int fetchBytes(int atMost) {
        return bytesPerSecond == 0
                ? atMost
                : (int) Math.min(atMost, Math.max(MIN_FETCH, bytesPerSecond / FETCHES_A_SECOND));
    }

    void fetched(long bytes) {
        debt += (double) bytes;
    }
}

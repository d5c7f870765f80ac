package io.gokafka.broker.clock;

/**
 * Bounds on the current time. Each is an offset: the wall-clock time minus the broker's monotonic clock, in milliseconds.
 *
 * @param earliest the lower bound
 * @param latest the upper bound
 */
record TimeEstimate(Basis basis, long earliest, long latest) {
    /** What an estimate is based on. */
    enum Basis {
        /** The machine's clock, which has not been compared yet. */
        NONE,
        /** The machine's clock, because no other broker can report the time. */
        ALONE,
        /** Several clocks, but no majority agrees. */
        UNCONFIRMED,
        /** A majority, now or earlier. */
        CONFIRMED
    }

    static TimeEstimate exactly(Basis basis, long offset) {
        return new TimeEstimate(basis, offset, offset);
    }

    boolean followsMachine() {
        return basis == Basis.NONE || basis == Basis.ALONE;
    }
}

package io.gokafka.consensus.stack;

/**
 * Coalesces the long timers of many groups by rounding their deadlines up. The timer thread then wakes once for all of them, and the
 * messages that they send share a packet.
 */
final class TimerSlack {
    private static final long STEP_NANOS = 25_000_000;

    /** Shorter timers are exact: they decide how soon a record is replicated. */
    private static final long MIN_NANOS = 100_000_000;

    private TimerSlack() {}

    /** The delay to use instead of {@code wanted}. All values are in nanoseconds. */
    static long delay(long now, long wanted) {
        return wanted < MIN_NANOS ? wanted : wanted + Math.floorMod(-(now + wanted), STEP_NANOS);
    }
}

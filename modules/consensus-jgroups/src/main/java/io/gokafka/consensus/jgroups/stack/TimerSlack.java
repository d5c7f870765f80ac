package io.gokafka.consensus.jgroups.stack;

/**
 * Lets the long timers of many groups come together, a little late. The timer's thread then wakes once for all, and what the groups send shares
 * a packet.
 */
final class TimerSlack {
    private static final long STEP_NANOS = 25_000_000;

    /** Shorter timers are exact: they decide how soon a record is replicated. */
    private static final long SHORTEST_NANOS = 100_000_000;

    private TimerSlack() {}

    /** How long to wait from now on for a timer; all in nanoseconds. */
    static long delay(long now, long wanted) {
        return wanted < SHORTEST_NANOS ? wanted : wanted + Math.floorMod(-(now + wanted), STEP_NANOS);
    }
}

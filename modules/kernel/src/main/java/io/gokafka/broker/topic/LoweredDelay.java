package io.gokafka.broker.topic;

/**
 * A topic's delay was lowered. Records that were held back became due at that moment, so their timestamps do not tell how long they have been readable.
 *
 * @param fromMillis the delay before
 * @param at milliseconds since 1970
 */
public record LoweredDelay(long fromMillis, long at) {
    /** The delay was never lowered. */
    public static final LoweredDelay NEVER = new LoweredDelay(0, 0);

    /** Covers this change and a later one. The result keeps records at least as long as each change would. */
    public LoweredDelay then(LoweredDelay later) {
        return new LoweredDelay(Math.max(fromMillis, later.fromMillis), Math.max(at, later.at));
    }
}

package io.gokafka.storage.file;

import java.time.InstantSource;

/**
 * Tells whether many changes come within a short time. How many run at once does not tell that: on a fast disk each ends before the next
 * begins.
 *
 * <p>Safe for use by several threads.
 */
final class Rush {
    private static final long PERIOD_MILLIS = 1000;

    private final int fewest;
    private final InstantSource clock;
    private long period;
    private int inPeriod;
    private int inPeriodBefore;

    /** @param fewest how many changes in one second are a rush */
    Rush(int fewest, InstantSource clock) {
        this.fewest = fewest;
        this.clock = clock;
    }

    /** Counts changes, and says whether this second or the one before had enough. */
    synchronized boolean count(int changes) {
        long now = clock.millis() / PERIOD_MILLIS;
        if (now != period) {
            inPeriodBefore = now == period + 1 ? inPeriod : 0;
            inPeriod = 0;
            period = now;
        }
        inPeriod += changes;
        return Math.max(inPeriod, inPeriodBefore) >= fewest;
    }
}

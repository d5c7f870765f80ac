package io.gokafka.storage.file;

import java.time.InstantSource;

/**
 * Tells whether many changes come within a short time. How many run at once does not tell that: on a fast disk each ends before the next
 * begins.
 *
 * <p>Safe for use by several threads.
 */
final class BurstDetector {
    private static final long PERIOD_MILLIS = 1000;

    private final int threshold;
    private final InstantSource clock;
    private long period;
    private int inPeriod;
    private int inPeriodBefore;

    /** @param threshold how many changes in one second are a burst */
    BurstDetector(int threshold, InstantSource clock) {
        this.threshold = threshold;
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
        return Math.max(inPeriod, inPeriodBefore) >= threshold;
    }
}

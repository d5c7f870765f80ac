package io.gokafka.broker.feature.balance;

import java.time.Duration;

/** Decides when to plan next. Times are {@link System#nanoTime} values. Not thread-safe. */
final class Schedule {
    private static final long AFTER_A_CHANGE = Duration.ofSeconds(2).toNanos();
    private static final long AFTER_AN_OBSTACLE = Duration.ofSeconds(10).toNanos();

    /** Disks fill up and empty without any metadata change. */
    private static final long AT_REST = Duration.ofMinutes(1).toNanos();

    /** Limits the fraction of time spent planning in a large cluster whose topics change constantly. */
    private static final int BUSY_PART = 10;

    /** A plan that took longer was blocked, or the process was frozen. */
    private static final long MAX_PLAN = Duration.ofSeconds(3).toNanos();

    private boolean isUrgent = true;
    private boolean isOutdated;
    private boolean wasComplete;
    private long endedAt;
    private long took;

    void brokersChanged() {
        isUrgent = true;
    }

    void topicsChanged() {
        isOutdated = true;
    }

    boolean isDue(long now) {
        long afterAChange = Math.max(AFTER_A_CHANGE, BUSY_PART * Math.min(took, MAX_PLAN));
        long waited = now - endedAt;
        return isUrgent
                || (isOutdated && waited >= afterAChange)
                || waited >= (wasComplete ? AT_REST : AFTER_AN_OBSTACLE);
    }

    /** Records a plan, which is complete if it found nothing to rebalance. */
    void planned(long began, long now, boolean isComplete) {
        isUrgent = false;
        isOutdated = false;
        wasComplete = isComplete;
        endedAt = now;
        took = now - began;
    }

    /** Whether the last plan was complete, and nothing has changed since. */
    boolean isAtRest() {
        return wasComplete && !isUrgent && !isOutdated;
    }
}

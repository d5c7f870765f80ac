package io.gokafka.broker.feature.share;

import io.gokafka.broker.partition.replica.HandoverGate;
import java.time.Duration;

/**
 * Limits a fetch's jobs, across all partitions, to what the worker can finish soon. Jobs that outlast their locks would go to a second
 * worker. The time since the previous jobs reveals the worker's pace, including its jobs from other brokers. Idle time counts too, or in a
 * burst every broker would fill all of the worker's time. No clock or I/O. Thread-safe.
 *
 * <p>Some workers take equally long for any number of jobs, because they run them in parallel or write them in bulk. An occasional probe
 * with twice the jobs finds that fixed time, and only the rest counts against the limit.
 */
final class WorkerPace {
    /** A fetch gets at most an eighth of a lock duration's worth of work. */
    private static final int FETCHES_IN_LOCK = 8;

    /** A fetch's work must also finish while a planned handover waits, however long the lock is. */
    private static final long MAX_WORK_NANOS = HandoverGate.MAX_WAIT.toNanos() * 3 / 4;

    /** Probes are only needed by a worker that is held to this many jobs. */
    private static final int FEW_JOBS = 2;

    private long maxJobs = 1;

    /** The number of jobs in the last fetch that had any, and in earlier ones that were not acknowledged before it. */
    private long taken;

    private long takenAt;
    private boolean isAcknowledged = true;
    private boolean hasAcknowledged;
    private long acknowledgedAt;

    /** The time that the last jobs took, as seen by the first fetch after them; negative until then. */
    private long roundNanos = -1;

    /** The part of a round that does not depend on its size. */
    private long fixedNanos;

    /** The size of the probe that is offered or running, or 0, and the time of the round before it. */
    private long probeJobs;

    private long beforeProbeNanos;
    private long roundsUntilProbe;
    private long probeInterval = 1;

    /** The maximum number of jobs that the worker may get now, at least 1. */
    synchronized long maxJobs(long nanos, Duration lock) {
        if (taken > 0) {
            long fitting = workNanos(lock) / Math.max(1, (nanos - takenAt - fixedNanos) / taken);
            // Halving makes room, and the extra job favors small fetches. Without both, the worker's other brokers
            // would keep a
            // restarted broker at one job per fetch.
            long wanted = fitting >= 2 * taken ? Math.max(maxJobs, 2 * taken) : taken / 2 + 1;
            maxJobs = Math.clamp(fitting, 1, wanted);
        }
        return maxJobs;
    }

    /**
     * Like {@link #maxJobs}, for a worker that acknowledges each poll's jobs before it wants more.
     *
     * @param mayProbe whether to look for a fixed time
     */
    synchronized long maxJobsOfPoll(long nanos, Duration lock, boolean mayProbe) {
        if (!isAcknowledged && nanos - takenAt < lock.toNanos()) {
            // Kafka's client sometimes fetches again while the application is still working, which says nothing about
            // its pace.
            return Math.max(1, maxJobs - taken);
        }
        isAcknowledged = true;
        if (taken > 0 && roundNanos < 0 && mayProbe) {
            roundNanos = nanos - takenAt;
            learn(lock);
        }
        return Math.max(maxJobs(nanos, lock), probeJobs);
    }

    private void learn(Duration lock) {
        if (probeJobs > 0 && taken == probeJobs) {
            boolean isFixed = Math.abs(roundNanos - beforeProbeNanos) <= beforeProbeNanos / 4;
            fixedNanos = isFixed ? Math.min(roundNanos, beforeProbeNanos) : 0;
            probeInterval = isFixed ? 1 : 8 * probeInterval;
            roundsUntilProbe = probeInterval;
        } else if (roundNanos < fixedNanos * 3 / 4) {
            fixedNanos = 0;
        }
        boolean isHeldBack =
                taken <= FEW_JOBS && 2 * (roundNanos - fixedNanos) > workNanos(lock) && roundNanos < lock.toNanos();
        probeJobs = isHeldBack && roundsUntilProbe-- <= 0 ? 2 * taken : 0;
        beforeProbeNanos = roundNanos;
    }

    private static long workNanos(Duration lock) {
        return Math.min(lock.toNanos() / FETCHES_IN_LOCK, MAX_WORK_NANOS);
    }

    /** {@code isPoll} says whether the limit came from {@link #maxJobsOfPoll}. */
    synchronized void took(long jobs, long nanos, boolean isPoll) {
        if (isPoll && !isAcknowledged) {
            taken += jobs;
            return;
        }
        taken = jobs;
        takenAt = nanos;
        roundNanos = -1;
        isAcknowledged = false;
    }

    synchronized void acknowledged(long nanos) {
        isAcknowledged = true;
        hasAcknowledged = true;
        acknowledgedAt = nanos;
    }

    /** {@code Long.MAX_VALUE} before the first acknowledgement. */
    synchronized long nanosSinceAcknowledgement(long nanos) {
        return hasAcknowledged ? nanos - acknowledgedAt : Long.MAX_VALUE;
    }
}

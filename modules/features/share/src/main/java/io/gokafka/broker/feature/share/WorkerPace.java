package io.gokafka.broker.feature.share;

import io.gokafka.broker.partition.replica.HandoverGate;
import java.time.Duration;

/**
 * Limits a fetch's ordered jobs, across all partitions, to what the worker can finish soon. Jobs that outlast their locks would go to a
 * second worker and lose their order. The time since the previous jobs reveals the worker's pace, including its jobs from other brokers.
 * Idle time counts too, or in a burst every broker would fill all of the worker's time. No clock or I/O. Thread-safe.
 */
final class WorkerPace {
    /** A fetch gets at most an eighth of a lock duration's worth of work. */
    private static final int FETCHES_IN_LOCK = 8;

    /** A fetch's work must also finish while a planned handover waits, however long the lock is. */
    private static final long MAX_WORK_NANOS = HandoverGate.MAX_WAIT.toNanos() * 3 / 4;

    private long maxJobs = 1;

    /** The number of jobs in the last fetch that had any. */
    private long taken;

    private long takenAt;

    /** The maximum number of jobs that the worker may get now, at least 1. */
    synchronized long maxJobs(long nanos, Duration lock) {
        if (taken > 0) {
            long workNanos = Math.min(lock.toNanos() / FETCHES_IN_LOCK, MAX_WORK_NANOS);
            long fitting = workNanos / Math.max(1, (nanos - takenAt) / taken);
            // Halving makes room, and the extra job favors small fetches. Without both, the worker's other brokers
            // would keep a restarted
            // broker at one job per fetch.
            long wanted = fitting >= 2 * taken ? Math.max(maxJobs, 2 * taken) : taken / 2 + 1;
            maxJobs = Math.clamp(fitting, 1, wanted);
        }
        return maxJobs;
    }

    synchronized void took(long jobs, long nanos) {
        taken = jobs;
        takenAt = nanos;
    }
}

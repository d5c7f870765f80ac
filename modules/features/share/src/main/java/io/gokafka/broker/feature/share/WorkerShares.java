package io.gokafka.broker.feature.share;

import io.gokafka.broker.feature.share.SharePartition.Moment;
import io.gokafka.broker.partition.HandoverGate;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Spreads the keys of an ordered queue over its workers. With Kafka's default of 500 records a fetch, one worker would take all keys. Pure. Not
 * thread-safe.
 */
final class WorkerShares {
    private static final int MOST_WORKERS = 1_000;

    /** A fetch has work for an eighth of a lock at most. */
    private static final int FETCHES_IN_LOCK = 8;

    /** The work of a fetch also ends while a planned handover waits, however long the lock is. */
    private static final long LONGEST_WORK_NANOS = HandoverGate.LONGEST_WAIT.toNanos() * 3 / 4;

    /** A worker's last fetch, which took {@code jobs}. */
    private record Seen(long nanos, long allowance, long jobs) {}

    /** The worker that has not fetched for the longest time comes first. */
    private final SequencedMap<String, Seen> workers = new LinkedHashMap<>();

    /** A worker counts for one lock after its fetch. The time since its last jobs shows its pace. */
    void fetches(String member, Moment now) {
        long lock = now.config().recordLockDuration().toNanos();
        long allowance = allowance(member);
        Seen last = workers.get(member);
        if (last != null && last.jobs > 0) {
            // Jobs that outlast their locks would go to a second worker, and lose their order.
            long nanosForJob = Math.max(1, (now.nanos() - last.nanos) / last.jobs);
            long workNanos = Math.min(lock / FETCHES_IN_LOCK, LONGEST_WORK_NANOS);
            allowance = Math.clamp(workNanos / nanosForJob, 1, allowance);
        }
        workers.putLast(member, new Seen(now.nanos(), allowance, 0));
        while (workers.size() > MOST_WORKERS
                || now.nanos() - workers.sequencedValues().getFirst().nanos > lock) {
            workers.pollFirstEntry();
        }
    }

    /** The most jobs for one fetch. */
    long share(String member, int keys) {
        return Math.min(allowance(member), Math.ceilDiv(keys, Math.max(1, workers.size())));
    }

    /** A worker's allowance begins at one job and doubles, because the first worker fetches before the other workers are known. */
    void took(String member, long jobs) {
        workers.computeIfPresent(member, (_, seen) -> new Seen(seen.nanos, Math.max(seen.allowance, 2 * jobs), jobs));
    }

    void left(String member) {
        workers.remove(member);
    }

    private long allowance(String member) {
        Seen seen = workers.get(member);
        return seen == null ? 1 : seen.allowance;
    }
}

package io.gokafka.broker.feature.share;

import io.gokafka.broker.feature.share.SharePartition.Moment;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Spreads an ordered queue's keys over its workers. With Kafka's default of 500 records per fetch, one worker would otherwise take all
 * keys. Pure. Not thread-safe.
 */
final class WorkerShares {
    private static final int MAX_WORKERS = 1_000;

    /** A worker's last fetch. */
    private record Seen(long nanos, long allowance) {}

    /** Ordered by last fetch, oldest first. */
    private final SequencedMap<String, Seen> workers = new LinkedHashMap<>();

    /** A worker counts as active for one lock duration after its fetch. */
    void fetches(String member, Moment now) {
        long lock = now.config().recordLockDuration().toNanos();
        workers.putLast(member, new Seen(now.nanos(), allowance(member)));
        while (workers.size() > MAX_WORKERS
                || now.nanos() - workers.sequencedValues().getFirst().nanos > lock) {
            workers.pollFirstEntry();
        }
    }

    /** The maximum number of jobs for one fetch. */
    long share(String member, int keys) {
        return Math.min(allowance(member), Math.ceilDiv(keys, Math.max(1, workers.size())));
    }

    /** A worker's allowance starts at one job and doubles, because the first worker fetches before the others are known. */
    void took(String member, long jobs) {
        workers.computeIfPresent(member, (_, seen) -> new Seen(seen.nanos, Math.max(seen.allowance, 2 * jobs)));
    }

    void left(String member) {
        workers.remove(member);
    }

    private long allowance(String member) {
        Seen seen = workers.get(member);
        return seen == null ? 1 : seen.allowance;
    }
}

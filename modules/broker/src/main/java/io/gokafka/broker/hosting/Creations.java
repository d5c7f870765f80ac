package io.gokafka.broker.hosting;

import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Paces the jobs that make new replicas. Many run at once, for they mostly wait for syncs that a storage can share. While even more are
 * queued, each waits until its group has a leader. Else a broker runs ahead of the others, and of its own elections: their answers come
 * late, and they are held again and again.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Creations {
    /** Replicas that are made at once, at most. */
    static final int AT_ONCE = 256;

    private static final Duration REST = Duration.ofMillis(50);

    private final Set<PartitionKey> unfinished = ConcurrentHashMap.newKeySet();
    private final Duration patience;

    /** @param patience how long a job waits for a leader at most: other brokers may be down, or busy */
    Creations(Duration patience) {
        this.patience = patience;
    }

    void queued(PartitionKey key) {
        unfinished.add(key);
    }

    /** Of any job, also one that made no replica. */
    void ended(PartitionKey key) {
        unfinished.remove(key);
    }

    /** How many jobs may run for them; 0 or more. */
    int jobs() {
        return Math.min(unfinished.size(), AT_ONCE);
    }

    /** For the host's worker. While jobs are queued, each that ends would wake it for a pass of its own. */
    void restAfterPass() throws InterruptedException {
        if (unfinished.size() > AT_ONCE) {
            Thread.sleep(REST);
        }
    }

    /** For a job that has opened its replica. An interrupt ends the wait, and is put back. */
    void pace(PartitionKey key, CountDownLatch led) {
        try {
            if (unfinished.size() > AT_ONCE && unfinished.contains(key)) {
                var _ = led.await(patience.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.gokafka.distribution.fleet;

import java.time.Duration;

/**
 * The parameters of a run.
 *
 * @param workers half of them serve {@link FleetQueue#SLOW}, and the others the shared queues
 * @param lock the queues' lock duration
 * @param keyInterval the minimum time between two new keys of a queue
 */
record FleetSize(int workers, int partitions, Duration longestJob, Duration lock, Duration keyInterval) {
    int workersOf(FleetQueue queue) {
        return queue == FleetQueue.SLOW ? workers - 2 * (workers / 4) : workers / 4;
    }

    /** After a kill, the longest job may have to wait for a lock, and run twice. */
    Duration timeout() {
        return longestJob.multipliedBy(2).plus(lock.multipliedBy(10)).plusMinutes(1);
    }
}

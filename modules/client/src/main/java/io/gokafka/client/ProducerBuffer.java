package io.gokafka.client;

import io.gokafka.client.cluster.Blocking;
import io.gokafka.common.time.Deadline;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Accounts for the bytes in a producer's buffer, and blocks senders while it is full.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
final class ProducerBuffer {
    private final long total;
    private final Runnable pressure;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition freed = lock.newCondition();
    private long free;

    /** @param pressure runs, without the lock, when a thread starts waiting, so that lingering batches can be sent */
    ProducerBuffer(long total, Runnable pressure) {
        this.total = total;
        this.free = total;
        this.pressure = pressure;
    }

    /** The bytes to charge for a record of this size. One that is larger than the whole buffer takes all of it. */
    int charge(int bytes) {
        return (int) Math.min(bytes, total);
    }

    /**
     * Takes bytes, waiting for them until the deadline.
     *
     * @throws OperationTimeoutException if they did not become free in time
     */
    void take(int bytes, Deadline deadline) {
        if (!tryTake(bytes)) {
            pressure.run();
            await(bytes, deadline);
        }
    }

    /** Releases bytes. */
    void release(long bytes) {
        lock.lock();
        try {
            free += bytes;
            freed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The bytes in use. */
    long taken() {
        lock.lock();
        try {
            return total - free;
        } finally {
            lock.unlock();
        }
    }

    private boolean tryTake(int bytes) {
        lock.lock();
        try {
            if (free < bytes || lock.hasWaiters(freed)) {
                return false; // waiting threads come first
            }
            free -= bytes;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void await(int bytes, Deadline deadline) {
        lock.lock();
        try {
            while (free < bytes) {
                if (freed.awaitNanos(deadline.remainingNanos()) <= 0 && free < bytes) {
                    throw new OperationTimeoutException(
                            "the producer's buffer of " + total
                                    + " bytes stayed full until the delivery timeout expired",
                            null);
                }
            }
            free -= bytes;
        } catch (InterruptedException e) {
            throw Blocking.interrupted("space in the producer's buffer");
        } finally {
            lock.unlock();
        }
    }
}

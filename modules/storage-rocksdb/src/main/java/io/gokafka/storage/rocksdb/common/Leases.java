package io.gokafka.storage.rocksdb.common;

import io.gokafka.api.storage.StorageException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A reference count that keeps native memory from being freed while it is in use. Leases may be nested.
 *
 * <p>Thread-safe.
 */
public final class Leases {
    private static final long CLOSED = 1L << 62;

    /** The number of outstanding leases, plus the {@link #CLOSED} bit. */
    private final AtomicLong state = new AtomicLong();

    private final CountDownLatch none = new CountDownLatch(1);

    /**
     * Takes a lease, which the caller must {@link #release}.
     *
     * @throws StorageException if closing has begun
     */
    public void acquire() {
        if ((state.incrementAndGet() & CLOSED) != 0) {
            release();
            throw new StorageException("the storage is closed");
        }
    }

    public void release() {
        if (state.decrementAndGet() == CLOSED) {
            none.countDown();
        }
    }

    /**
     * Stops granting leases and waits uninterruptibly until all outstanding ones are released.
     *
     * @return whether this was the first call
     */
    public boolean close() {
        long before = state.getAndUpdate(now -> now | CLOSED);
        if (before == 0) {
            none.countDown();
        }
        awaitNone();
        return (before & CLOSED) == 0;
    }

    private void awaitNone() {
        boolean interrupted = false;
        while (true) {
            try {
                none.await();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

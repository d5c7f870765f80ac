package io.gokafka.broker.feature.share;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/** A {@link SharePartition} with its lock. The lock is never held during I/O. Thread-safe. */
final class GuardedPartition {
    private final SharePartition records;
    private final ReentrantLock lock = new ReentrantLock();

    GuardedPartition(SharePartition records) {
        this.records = records;
    }

    <T> T inspect(Function<SharePartition, T> query) {
        lock.lock();
        try {
            return query.apply(records);
        } finally {
            lock.unlock();
        }
    }

    void update(Consumer<SharePartition> action) {
        lock.lock();
        try {
            action.accept(records);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether {@link SharePartition#needsThisLeader} may be true. Does not wait for the lock, because it is called on a Raft group's
     * thread.
     */
    boolean mayNeedThisLeader() {
        if (!lock.tryLock()) {
            return true;
        }
        try {
            return records.needsThisLeader();
        } finally {
            lock.unlock();
        }
    }
}

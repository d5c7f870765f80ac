package io.gokafka.storage.rocksdb;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The heap that the reads of clients take together. A read is a copy, which lives until the client has taken it. Nobody waits for this memory, so
 * a slow client holds up no other: a read that gets none is shorter, or is a {@link DeferredSlice}.
 *
 * <p>Safe for use by several threads.
 */
final class ReadMemory {
    private final AtomicLong free;
    private final ReentrantLock beyond = new ReentrantLock(true);

    /** A quarter of the heap. */
    ReadMemory() {
        this.free = new AtomicLong(Runtime.getRuntime().maxMemory() / 4);
    }

    /** Takes bytes if so many are free. */
    boolean tryTake(long bytes) {
        return free.getAndUpdate(now -> now >= bytes ? now - bytes : now) >= bytes;
    }

    void giveBack(long bytes) {
        free.addAndGet(bytes);
    }

    long free() {
        return free.get();
    }

    /** Runs a read that has got no memory. One of those runs at a time, and must not wait for a client. */
    <T> T beyondTheLimit(Supplier<T> read) {
        beyond.lock();
        try {
            return read.get();
        } finally {
            beyond.unlock();
        }
    }
}

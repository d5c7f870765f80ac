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
    /** Bytes that are taken and given back. */
    static final class Pool {
        private final AtomicLong free;

        private Pool(long bytes) {
            this.free = new AtomicLong(bytes);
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
    }

    /** Both pools together are a quarter of the heap. */
    private static final long SIXTEENTH = Runtime.getRuntime().maxMemory() / 16;

    private final Pool copies = new Pool(3 * SIXTEENTH);
    private final Pool sending = new Pool(SIXTEENTH);
    private final ReentrantLock beyond = new ReentrantLock(true);

    /** For slices that are read at once. */
    Pool copies() {
        return copies;
    }

    /** For deferred slices while they are sent, which is one for each connection. */
    Pool sending() {
        return sending;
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

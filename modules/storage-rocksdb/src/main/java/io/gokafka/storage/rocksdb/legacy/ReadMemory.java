package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.memory.MemoryAccount;
import io.gokafka.api.memory.MemoryBudget;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The heap that the reads of clients take together. A read is a copy, which lives until the client has taken it. Nobody waits for this memory, so
 * a slow client holds up no other: a read that gets none is shorter, or is a {@link DeferredSlice}.
 *
 * <p>Safe for use by several threads.
 */
final class ReadMemory {
    private static final long SIXTEENTH = MemoryAccount.HEAP.partOfHeap(16);

    private final MemoryBudget copies = MemoryAccount.HEAP.pooled("rocksdb-reads", 3 * SIXTEENTH);
    private final MemoryBudget sending = MemoryAccount.HEAP.pooled("rocksdb-sends", SIXTEENTH);
    private final ReentrantLock beyond = new ReentrantLock(true);

    /** For slices that are read at once. */
    MemoryBudget copies() {
        return copies;
    }

    /** For deferred slices while they are sent, which is one for each connection. */
    MemoryBudget sending() {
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

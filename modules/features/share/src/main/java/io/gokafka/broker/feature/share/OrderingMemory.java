package io.gokafka.broker.feature.share;

import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The heap budget of this broker's ordered queues. Thread-safe. */
final class OrderingMemory {
    /** The size of a line, with its entries in four maps. A run takes less. */
    private static final int BYTES_OF_ENTRY = 384;

    private final long sharedEntries;
    private final BatchCache batches;
    private final MemoryBudget responses;
    private final AtomicLong entries = new AtomicLong();
    private final AtomicInteger busyQueues = new AtomicInteger();

    OrderingMemory(MemoryAccount heap) {
        sharedEntries = heap.partOfHeap(32) / BYTES_OF_ENTRY;
        batches = new BatchCache(heap.partOfHeap(32));
        responses = heap.pooled("ordered-jobs", heap.partOfHeap(16));
    }

    BatchCache batches() {
        return batches;
    }

    /** The budget for jobs in flight to workers. */
    MemoryBudget responses() {
        return responses;
    }

    /**
     * How many {@linkplain KeyLines#entries entries} a queue may have. Once the shared entries are used up, a reserve of the same size
     * remains. A queue only gets a fraction of what is left, because stuck queues never give anything back, and later ones need room too.
     */
    long maxEntries(int present) {
        long free = sharedEntries - entries.get() + present;
        long partOfRest = (free + sharedEntries) / (busyQueues.get() + 1);
        return Math.max(1, Math.max(free, Math.min(partOfRest, sharedEntries)));
    }

    /** Records a change in one queue's number of entries. */
    void count(int before, int after) {
        entries.addAndGet(after - before);
        busyQueues.addAndGet(Integer.signum(after) - Integer.signum(before));
    }
}

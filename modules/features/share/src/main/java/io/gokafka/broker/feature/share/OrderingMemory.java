package io.gokafka.broker.feature.share;

import io.gokafka.api.memory.MemoryAccount;
import io.gokafka.api.memory.MemoryBudget;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The heap of this broker's ordered queues. Safe for use by several threads. */
final class OrderingMemory {
    /** A line with its places in four maps. A run takes less. */
    private static final int BYTES_OF_ENTRY = 384;

    private final long sharedEntries;
    private final BatchCache batches;
    private final MemoryBudget answers;
    private final AtomicLong entries = new AtomicLong();
    private final AtomicInteger busyQueues = new AtomicInteger();

    OrderingMemory(MemoryAccount heap) {
        sharedEntries = heap.partOfHeap(32) / BYTES_OF_ENTRY;
        batches = new BatchCache(heap.partOfHeap(32));
        answers = heap.pooled("ordered-jobs", heap.partOfHeap(16));
    }

    BatchCache batches() {
        return batches;
    }

    /** For the jobs on their way to workers. */
    MemoryBudget answers() {
        return answers;
    }

    /** How many {@linkplain KeyLines#entries entries} a queue may have. Once the shared entries are taken, as many again are left for the queues below an equal part. */
    long maxEntries(int present) {
        long equalPart = sharedEntries / (busyQueues.get() + 1);
        long free = sharedEntries - entries.get();
        long withinTwiceAsMuch = present + free + sharedEntries;
        return Math.max(1, Math.clamp(equalPart, present + free, withinTwiceAsMuch));
    }

    /** Notes a change of one queue's entries. */
    void count(int before, int after) {
        entries.addAndGet(after - before);
        busyQueues.addAndGet(Integer.signum(after) - Integer.signum(before));
    }
}

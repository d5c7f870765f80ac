package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.util.concurrent.Semaphore;

/**
 * The services that all uploads on a broker share. Thread-safe.
 *
 * @param uploads one permit per running upload or verification, which limits memory use
 * @param smallCalls one permit for each other running store call
 */
record UploadContext(
        ClusterCaller cluster,
        TierStore store,
        Problems problems,
        WriteGate gate,
        Semaphore uploads,
        Semaphore smallCalls,
        MemoryBudget memory) {
    private static final int SMALL_CALLS = 8;

    /** A blocking step. */
    interface Step {
        void run() throws InterruptedException;
    }

    /** A blocking call. */
    interface Call<T> {
        T run() throws InterruptedException;
    }

    static UploadContext of(ClusterCaller cluster, TierStore store, Problems problems) {
        int uploads = Math.clamp(MemoryAccount.HEAP.partOfHeap(12) / ObjectBuilder.MAX_BYTES, 2, 12);
        return new UploadContext(
                cluster,
                store,
                problems,
                new WriteGate(store.shared()),
                new Semaphore(uploads, true),
                new Semaphore(SMALL_CALLS, true),
                MemoryAccount.HEAP.pooled("tiered-uploads", (long) uploads * ObjectBuilder.MAX_BYTES));
    }

    static void withPermit(Semaphore permits, Step step) throws InterruptedException {
        var _ = callWithPermit(permits, () -> {
            step.run();
            return true;
        });
    }

    static <T> T callWithPermit(Semaphore permits, Call<T> call) throws InterruptedException {
        permits.acquire();
        try {
            return call.run();
        } finally {
            permits.release();
        }
    }
}

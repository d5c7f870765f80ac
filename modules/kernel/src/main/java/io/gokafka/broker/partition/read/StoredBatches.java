package io.gokafka.broker.partition.read;

import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.memory.MemoryBudget;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import java.util.function.Supplier;

/**
 * Batches that a {@link PartitionReader} has found. They stay in storage, and are only copied to the heap under a memory reservation.
 *
 * <p>Threading: for one thread at a time.
 */
public final class StoredBatches implements AutoCloseable {
    private final LogSlice slice;
    private final Supplier<List<AbortedTransaction>> aborted;

    StoredBatches(LogSlice slice, Supplier<List<AbortedTransaction>> aborted) {
        this.slice = slice;
        this.aborted = aborted;
    }

    /** The number of bytes. */
    public int size() {
        return slice.size();
    }

    /** The aborted transactions among the batches; none unless the read was of committed records. Fails as {@link PartitionReader#aborted}. */
    public List<AbortedTransaction> aborted() {
        return aborted.get();
    }

    /** Copies the batches into the heap. Waits and fails as {@link MemoryBudget#reserve(long)}. */
    public LoadedBatches load(MemoryBudget budget) {
        return LoadedBatches.of(slice, budget.reserve(size()));
    }

    /** See {@link LogSlice#transferTo}. */
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return slice.transferTo(position, count, target);
    }

    @Override
    public void close() {
        slice.close();
    }
}

package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the memory that all links on a broker use for batches. Half is for batches awaiting commit. The readers share a quarter for
 * in-flight responses, so the last responses can exceed the half by that much. Thread-safe.
 */
final class FetchMemory {
    private static final int MIN_FETCH = 64 << 10;

    private final long total;
    private final MemoryBudget uncommitted;

    FetchMemory(long total) {
        this.total = total;
        this.uncommitted = MemoryAccount.HEAP.pooled("links", total);
    }

    /** An eighth of the heap, up to 128 MiB. */
    static FetchMemory ofHeap(long heapBytes) {
        return new FetchMemory(Math.min(heapBytes / 8, 128 << 20));
    }

    /** Whether a link may fetch. */
    boolean hasRoom() {
        return uncommitted.used() < total / 2 && uncommitted.available() > 0;
    }

    /** A partition stops fetching at this many uncommitted bytes, so one that cannot commit leaves room for the others. */
    long partitionBytes() {
        return total / 8;
    }

    /** The bytes that one reader may have in flight, given the number of links. */
    int fetchBytes(int links) {
        return (int) Math.max(MIN_FETCH, Math.min(total / 4, uncommitted.available()) / Math.max(2, links));
    }

    void take(long bytes) {
        uncommitted.add(bytes);
    }

    void giveBack(long bytes) {
        uncommitted.release(bytes);
    }

    /** Copies the batches into their own buffer. A slice would pin a whole large response in memory while counting only its own size. */
    static List<RecordBatch> detached(List<RecordBatch> batches) {
        long bytes = batches.stream().mapToLong(RecordBatch::sizeInBytes).sum();
        if (batches.isEmpty() || isMostOfItsArray(batches.getFirst().buffer(), bytes)) {
            return batches;
        }
        ByteBuffer own = ByteBuffer.allocate(Math.toIntExact(bytes));
        List<RecordBatch> mirrors = new ArrayList<>(batches.size());
        for (RecordBatch batch : batches) {
            int position = own.position();
            mirrors.add(RecordBatch.at(own.put(batch.buffer()).slice(position, batch.sizeInBytes())));
        }
        return mirrors;
    }

    @SuppressWarnings("ByteBufferBackingArray") // only the array's length is read
    private static boolean isMostOfItsArray(ByteBuffer buffer, long bytes) {
        return buffer.hasArray() && buffer.array().length <= bytes + bytes / 4;
    }
}

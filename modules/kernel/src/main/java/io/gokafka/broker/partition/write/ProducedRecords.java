package io.gokafka.broker.partition.write;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.thread.CpuThreads;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decompresses a produced batch on a thread pool chosen by its size. The more memory or time a batch takes, the fewer of its kind are
 * processed concurrently. The methods throw {@link InvalidBatchException} for a batch that is corrupt or too large.
 *
 * @param topic the key by which the threads are shared fairly
 */
record ProducedRecords(String topic, RecordBatch batch) {
    /** Up to four batches of this decompressed size are handled at once. */
    static final int MEDIUM_BYTES = partOfHeap(128);

    /** Recompressing a batch keeps up to four copies of it in memory. */
    private static final int MAX_REWRITTEN_BYTES = partOfHeap(16);

    private static final int MAX_CHECKED_BYTES = partOfHeap(8);

    /** Compressing this much takes about as long as decompressing {@link Decompression#SMALL_BYTES}. */
    private static final int QUICK_BYTES = 128 << 10;

    private static final CpuThreads MEDIUM = new CpuThreads("compressed batches");
    private static final CpuThreads SLOW = new CpuThreads("batches with a high compression level", 1, 4096);

    private static int partOfHeap(int parts) {
        return Math.clamp(MemoryAccount.HEAP.partOfHeap(parts), Decompression.SMALL_BYTES, Decompression.MAX_BYTES);
    }

    <T> T check(Function<RawRecords, T> check) {
        if (batch.compression() == Compression.NONE) {
            return check.apply(RawRecords.of(batch));
        }
        return here(Decompression.SMALL_BYTES, check).orElseGet(() -> onThreads(MAX_CHECKED_BYTES, check));
    }

    /** @param isSlow whether the work may take seconds; such work gets its own thread, so that other topics need not wait */
    <T> T rewrite(boolean isSlow, Function<RawRecords, T> work) {
        if (batch.sizeInBytes() > MAX_REWRITTEN_BYTES) {
            throw new InvalidBatchException.TooLarge(MAX_REWRITTEN_BYTES);
        }
        if (isSlow) {
            return SLOW.call(source(), () -> Decompression.counted(RawRecords.of(batch, MAX_REWRITTEN_BYTES), work));
        }
        return here(QUICK_BYTES, work).orElseGet(() -> onThreads(MAX_REWRITTEN_BYTES, work));
    }

    /** Runs on the caller's thread. A request may have thousands of batches, so it yields to Raft's threads after each larger one. */
    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread is never preempted
    private <T> Optional<T> here(int maxBytes, Function<RawRecords, T> work) {
        // Does not reference the records, so that they can be garbage collected while the thread yields.
        record Done<R>(R result, int bytes) {}
        Optional<Done<T>> done = Decompression.within(batch, maxBytes)
                .map(records -> new Done<>(Decompression.counted(records, work), records.sizeInBytes()));
        if (done.isPresent() && done.get().bytes() > maxBytes / 8) {
            Thread.yield();
        }
        return done.map(Done::result);
    }

    private <T> T onThreads(int maxBytes, Function<RawRecords, T> work) {
        return MEDIUM.call(
                        source(),
                        () -> Decompression.within(batch, MEDIUM_BYTES)
                                .map(records -> Decompression.counted(records, work)))
                .orElseGet(() -> Decompression.LARGE.call(
                        source(), () -> Decompression.counted(RawRecords.of(batch, maxBytes), work)));
    }

    private List<String> source() {
        return List.of("produce " + topic);
    }
}

package io.gokafka.broker.partition.read;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.broker.compaction.KeyedRecords;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.thread.CpuThreads;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads and decompresses batches. Large ones are handled on a single platform thread, which bounds memory use and keeps them from occupying
 * the carrier threads that Raft needs.
 */
public final class Decompression {
    /** The most bytes that a batch may decompress to: twice the largest possible batch. */
    public static final int MAX_BYTES = KeyedRecords.MAX_UNFOLDED;

    /** Ordinary batches decompress to less, and are handled on the caller's thread. */
    public static final int SMALL_BYTES = 1 << 20;

    public static final CpuThreads LARGE = new CpuThreads("large batches", 1, 1 << 16);

    /**
     * Only used for accounting, since the thread count bounds this memory. Reservations never block, so producers never wait for slow
     * readers.
     */
    private static final MemoryBudget MEMORY =
            MemoryAccount.HEAP.pooled("decompression", MemoryAccount.HEAP.partOfHeap(4));

    private Decompression() {}

    /** Runs a function on the records, charging their size to the heap account while it runs. */
    public static <T> T counted(RawRecords records, Function<RawRecords, T> work) {
        try (var _ = MEMORY.forceReserve(records.sizeInBytes())) {
            return work.apply(records);
        }
    }

    /**
     * Runs a task that reads a whole entry into memory. Large entries are read one at a time, because any number of clients may ask at once.
     *
     * @param task must not return the bytes
     */
    static <T> T readEntry(EntryPosition entry, Supplier<T> task) {
        if (entry.sizeInBytes() <= SMALL_BYTES) {
            return task.get();
        }
        return LARGE.call(List.of("searches"), () -> {
            try (var _ = MEMORY.forceReserve(entry.sizeInBytes())) {
                return task.get();
            }
        });
    }

    /**
     * Decompresses a batch, and applies a function to its records.
     *
     * @throws InvalidBatchException when the records cannot be read, or decompress to more than {@link #MAX_BYTES}
     */
    public static <T> T withRecords(RecordBatch batch, Function<RawRecords, T> task) {
        if (batch.compression() == Compression.NONE) {
            return task.apply(RawRecords.of(batch));
        }
        Optional<RawRecords> small = within(batch, SMALL_BYTES);
        if (small.isPresent()) {
            return counted(small.get(), task);
        }
        return LARGE.call(List.of("decompression"), () -> counted(RawRecords.of(batch, MAX_BYTES), task));
    }

    /**
     * The records, if they fit in {@code maxBytes}. Also empty for a corrupt batch, because some codecs cannot distinguish corruption from
     * overflow. The caller's final attempt reports the corruption.
     */
    public static Optional<RawRecords> within(RecordBatch batch, int maxBytes) {
        try {
            return batch.sizeInBytes() > maxBytes ? Optional.empty() : Optional.of(RawRecords.of(batch, maxBytes));
        } catch (InvalidBatchException e) {
            return Optional.empty();
        }
    }
}

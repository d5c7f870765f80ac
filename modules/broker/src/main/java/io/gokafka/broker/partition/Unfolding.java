package io.gokafka.broker.partition;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.security.CpuThreads;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.broker.compaction.KeyedRecords;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads and decompresses batches. Large ones are handled on one platform thread: that bounds the memory, and a virtual thread would
 * keep its carrier from Raft.
 */
public final class Unfolding {
    /** The most bytes that a batch may unfold to: twice the largest batch that there can be. */
    static final int MAX_BYTES = KeyedRecords.MAX_UNFOLDED;

    /** Ordinary batches unfold to less, and wait for nobody. */
    static final int SMALL_BYTES = 1 << 20;

    static final CpuThreads LARGE = new CpuThreads("large batches", 1, 1 << 16);

    private Unfolding() {}

    /**
     * Runs what reads a whole entry into memory. Large entries are read one at a time, as any number of clients may ask at once.
     *
     * @param look must not return the bytes
     */
    static <T> T reading(EntryPosition entry, Supplier<T> look) {
        if (entry.sizeInBytes() <= SMALL_BYTES) {
            return look.get();
        }
        return LARGE.call(List.of("searches"), look);
    }

    /**
     * What is found in a batch's records.
     *
     * @throws InvalidBatchException when they cannot be read, or unfold to too much
     */
    public static <T> T of(RecordBatch batch, Function<RawRecords, T> look) {
        if (batch.compression() == Compression.NONE) {
            return look.apply(RawRecords.of(batch));
        }
        Optional<RawRecords> small = within(batch, SMALL_BYTES);
        if (small.isPresent()) {
            return look.apply(small.get());
        }
        return LARGE.call(List.of("decompression"), () -> look.apply(RawRecords.of(batch, MAX_BYTES)));
    }

    /** Also empty for a damaged batch: a codec need not tell damage from size. The last try reports the damage. */
    static Optional<RawRecords> within(RecordBatch batch, int maxBytes) {
        try {
            return batch.sizeInBytes() > maxBytes ? Optional.empty() : Optional.of(RawRecords.of(batch, maxBytes));
        } catch (InvalidBatchException e) {
            return Optional.empty();
        }
    }
}

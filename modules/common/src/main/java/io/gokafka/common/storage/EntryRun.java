package io.gokafka.common.storage;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Entries that were read by index, along with the index of the first one. That index may be below the requested one if the first entry is a
 * {@linkplain io.gokafka.api.record.Hole hole}, which compaction may put there at any time.
 *
 * @param firstIndex the index of the first entry, or the requested index if there are no entries
 * @param bytes complete entries
 */
public record EntryRun(long firstIndex, ByteBuffer bytes) {
    /**
     * Reads complete entries; see {@link PartitionLog#readEntries}. Their checksums are not verified; see {@link EntryVerifier}.
     *
     * @throws OffsetOutOfRangeException as for {@code readEntries}, or if the entries were dropped during the read
     * @throws StorageException if reading fails
     */
    public static EntryRun read(PartitionLog log, long fromIndex, long toIndex, int maxBytes) {
        Optional<PlacedSlice> read =
                PlacedSlice.of(() -> log.entryAtIndex(fromIndex), () -> log.readEntries(fromIndex, toIndex, maxBytes));
        if (read.isEmpty()) {
            return new EntryRun(fromIndex, ByteBuffer.allocate(0));
        }
        try (LogSlice slice = read.get().slice()) {
            return new EntryRun(read.get().first().index(), slice.toBuffer());
        }
    }

    /** Whether there are no entries. */
    public boolean isEmpty() {
        return !bytes.hasRemaining();
    }

    /** The entries. */
    public Iterable<RecordBatch> batches() {
        return RecordBatches.in(bytes);
    }

    /** The index after the last entry. */
    public long nextIndex() {
        long index = firstIndex;
        for (RecordBatch batch : batches()) {
            index += batch.entries();
        }
        return index;
    }
}

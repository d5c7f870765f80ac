package io.gokafka.api.storage;

import io.gokafka.api.record.RecordBatch;

/**
 * The position of an entry in a log.
 *
 * @param index its Raft index; the first index if it is a {@linkplain io.gokafka.api.record.Hole hole} that represents several entries
 * @param term its term
 * @param baseOffset the offset of its first record
 * @param nextOffset the offset after its last record; its base offset if it takes no offsets
 * @param maxTimestamp the highest timestamp of its records, in epoch milliseconds; for an entry without offsets, the time it was written
 * @param sizeInBytes the size of the batch, including the header
 * @param entries how many entries it represents: 1, or the number that the hole replaces
 */
public record EntryPosition(
        long index, long term, long baseOffset, long nextOffset, long maxTimestamp, int sizeInBytes, int entries) {

    /** The last index that it takes. */
    public long lastIndex() {
        return index + entries - 1;
    }

    /** The index of the entry after it. */
    public long nextIndex() {
        return index + entries;
    }

    /** Whether it contains records for clients; compaction may have left none. */
    public boolean hasRecords() {
        return takesOffsets() && sizeInBytes > RecordBatch.HEADER_SIZE;
    }

    /** Whether it takes offsets. Clients never see an entry that does not. */
    public boolean takesOffsets() {
        return nextOffset > baseOffset;
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.RecordBatch;
import java.nio.ByteBuffer;

/**
 * A part of one log that retention deletes, and compaction replaces, as a whole. Its entries lie in any number of shared files.
 *
 * @param number no other segment of the storage ever has this number
 * @param firstIndex of its first entry, which may have been dropped since
 * @param size bytes of its batches, without the dropped batches that {@link LogTrimmer} has measured
 * @param highestTime the highest timestamp of its entries with offsets, dropped ones included; -1 when there is none
 */
record Segment(
        long number, long firstIndex, long baseOffset, long nextIndex, long nextOffset, long size, long highestTime) {
    static Segment empty(long number, long firstIndex, long baseOffset) {
        return new Segment(number, firstIndex, baseOffset, firstIndex, baseOffset, 0, -1);
    }

    boolean isEmpty() {
        return nextIndex == firstIndex;
    }

    Segment with(RecordBatch batch) {
        return new Segment(
                number,
                firstIndex,
                baseOffset,
                nextIndex + batch.entries(),
                batch.nextOffset(),
                size + batch.sizeInBytes(),
                Run.highestWith(highestTime, batch));
    }

    Segment withSize(long bytes) {
        return new Segment(number, firstIndex, baseOffset, nextIndex, nextOffset, bytes, highestTime);
    }

    /** The empty segment that follows this segment. */
    Segment successor(long newNumber) {
        return empty(newNumber, nextIndex, nextOffset);
    }

    void encode(Encoder out) {
        out.putLongs(number, firstIndex, baseOffset, nextIndex, nextOffset, size, highestTime);
    }

    static Segment decode(ByteBuffer in) {
        return new Segment(
                in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }
}

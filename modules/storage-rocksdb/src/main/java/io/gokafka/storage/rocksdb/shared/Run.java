package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.support.RollRule;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive entries of one segment: the body of a frame. A run tells all that the index needs, so a file can be indexed without any other file.
 *
 * @param highestBefore the highest timestamp of the segment's earlier entries; -1 when there is none
 * @param firstTime the segment's {@linkplain RollRule#firstTime age} with these entries
 * @param batches at least one, with their offsets
 */
record Run(long log, long segment, long firstIndex, long highestBefore, long firstTime, List<RecordBatch> batches) {
    /** Bytes between the start of a frame and its first batch. */
    static final int OVERHEAD = FrameHeader.SIZE + 4 * Long.BYTES;

    /** A run ends after so many bytes, which bounds the memory of a replay. */
    static final int MAX_BYTES = 1 << 20;

    List<ByteBuffer> encode() {
        List<ByteBuffer> parts = new ArrayList<>(1 + batches.size());
        parts.add(ByteBuffer.allocate(OVERHEAD - FrameHeader.SIZE)
                .putLong(segment)
                .putLong(firstIndex)
                .putLong(highestBefore)
                .putLong(firstTime)
                .flip());
        for (RecordBatch batch : batches) {
            parts.add(batch.buffer());
        }
        return parts;
    }

    /** The batches are views of the body. Throws {@link CorruptLogException} when the body is malformed. */
    static Run decode(long log, ByteBuffer body) {
        return Decoder.whole(
                body,
                "a frame of entries",
                in -> new Run(log, in.getLong(), in.getLong(), in.getLong(), in.getLong(), batchesIn(in)));
    }

    /** Takes all remaining bytes. */
    static List<RecordBatch> batchesIn(ByteBuffer in) {
        List<RecordBatch> batches = new ArrayList<>();
        RecordBatches.in(in.slice()).forEach(batches::add);
        in.position(in.limit());
        if (batches.isEmpty()) {
            throw new IllegalArgumentException("there is no batch");
        }
        return batches;
    }

    /** The highest timestamp of a segment after one more batch. Entries without offsets do not count. */
    static long highestWith(long highest, RecordBatch batch) {
        return batch.takesOffsets() ? Math.max(highest, batch.maxTimestamp()) : highest;
    }
}

package io.gokafka.common.storage;

import io.gokafka.api.record.BatchLayout;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import java.nio.ByteBuffer;

/**
 * A batch's position in a log, according to its header. It can be read without the records, so the checksum is not verified.
 *
 * @param baseOffset the batch's first offset
 * @param nextOffset the offset after the batch
 * @param sizeInBytes the size of the entire batch, at least {@link RecordBatch#HEADER_SIZE}
 * @param isControl whether it is a control batch, such as a transaction marker
 */
public record BatchHeader(long baseOffset, long nextOffset, int sizeInBytes, boolean isControl) {
    /**
     * Reads the {@link RecordBatch#HEADER_SIZE} bytes at a position in a buffer, without changing the buffer's own position.
     *
     * @throws InvalidBatchException if they are not a header
     */
    public static BatchHeader at(ByteBuffer buffer, int position) {
        byte magic = buffer.get(position + BatchLayout.MAGIC);
        if (magic != BatchLayout.MAGIC_V2) {
            throw new InvalidBatchException("unsupported batch magic value " + magic + ": only 2 is supported");
        }
        long base = buffer.getLong(position + BatchLayout.BASE_OFFSET);
        return new BatchHeader(
                base,
                base + buffer.getInt(position + BatchLayout.LAST_OFFSET_DELTA) + 1,
                RecordBatch.sizeAt(buffer, position),
                (buffer.getShort(position + BatchLayout.ATTRIBUTES) & BatchLayout.CONTROL_FLAG) != 0);
    }
}

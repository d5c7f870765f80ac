package io.gokafka.broker.partition.read;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.storage.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The headers of a slice's batches, read through a small window. The records of large batches are not read at all.
 *
 * <p>Threading: for one thread. {@link #next} throws {@link CorruptLogException} when the bytes are not valid batches.
 */
public final class SliceHeaders implements Iterator<BatchHeader> {
    private static final int WINDOW = 32 << 10;

    /** After a batch of this size, reading one header costs less than reading a whole window. */
    private static final int LARGE = 4 << 10;

    private final LogSlice slice;
    private final ByteBuffer window;
    private int windowStart;
    private int position;
    private int lastSize = LARGE;

    public SliceHeaders(LogSlice slice) {
        this.slice = slice;
        this.window = ByteBuffer.allocate(Math.min(WINDOW, slice.size())).limit(0);
    }

    @Override
    public boolean hasNext() {
        return position < slice.size();
    }

    @Override
    public BatchHeader next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        try {
            checkRoom(RecordBatch.HEADER_SIZE);
            if (position - windowStart + RecordBatch.HEADER_SIZE > window.limit()) {
                fill(lastSize >= LARGE ? RecordBatch.HEADER_SIZE : Math.min(WINDOW, slice.size() - position));
            }
            BatchHeader header = BatchHeader.at(window, position - windowStart);
            checkRoom(header.sizeInBytes());
            lastSize = header.sizeInBytes();
            position += lastSize;
            return header;
        } catch (InvalidBatchException e) {
            throw new CorruptLogException("the data read is corrupt at byte " + position + ": " + e.getMessage());
        }
    }

    /** A copy of the header that {@link #next} returned last, for the fields that {@link BatchHeader} lacks. */
    RecordBatch lastWithoutRecords() {
        ByteBuffer copy = ByteBuffer.allocate(RecordBatch.HEADER_SIZE)
                .put(0, window, position - lastSize - windowStart, RecordBatch.HEADER_SIZE);
        return RecordBatch.at(copy.putInt(
                RecordBatch.SIZE_PREFIX - Integer.BYTES, RecordBatch.HEADER_SIZE - RecordBatch.SIZE_PREFIX));
    }

    private void checkRoom(int bytes) {
        if (bytes > slice.size() - position) {
            throw new InvalidBatchException("the data ends in the middle of a batch");
        }
    }

    private void fill(int bytes) {
        windowStart = position;
        slice.read(windowStart, window.clear().limit(bytes));
    }
}

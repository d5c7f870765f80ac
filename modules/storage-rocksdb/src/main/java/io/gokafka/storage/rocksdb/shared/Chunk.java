package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The locations, within one file, of consecutive entries of one segment. Chunks are the unit of indexing and of space reclamation. A file
 * is always divided into the same chunks, so indexing is idempotent. Immutable.
 *
 * <p>Each entry has a row: {@code int position, int size, int entries, int lastOffsetDelta, long maxTimestamp}.
 */
final class Chunk {
    /** The key of a lookup. Within a segment, no measure decreases from one entry to the next. */
    enum Measure {
        INDEX,
        OFFSET,
        /** The highest timestamp so far. */
        TIME
    }

    /** The value of each measure at the boundary between two entries. */
    record Mark(long index, long offset, long time) {
        long of(Measure measure) {
            return switch (measure) {
                case INDEX -> index;
                case OFFSET -> offset;
                case TIME -> time;
            };
        }

        Mark after(int entries, long offsets, long timestamp) {
            return new Mark(index + entries, offset + offsets, offsets > 0 ? Math.max(time, timestamp) : time);
        }
    }

    static final int MAX_ROWS = 128;
    private static final int MAX_BYTES = 1 << 20;
    static final int ROW = 4 * Integer.BYTES + Long.BYTES;
    private static final int SIZE_AT = 4;
    private static final int ENTRIES_AT = 8;
    private static final int DELTA_AT = 12;
    private static final int TIME_AT = 16;

    private final long log;
    private final long segment;
    private final int file;
    private final Mark start;
    private final Mark end;
    private final int count;
    private final int bytes;

    /** Shared with the longer chunks that {@link #with} makes, which write only beyond {@link #count}. */
    private final ByteBuffer rows;

    /** A chunk without entries. */
    Chunk(long log, long segment, int file, Mark start) {
        this.log = log;
        this.segment = segment;
        this.file = file;
        this.start = start;
        this.end = start;
        this.count = 0;
        this.bytes = 0;
        this.rows = ByteBuffer.allocate(ROW);
    }

    private Chunk(Chunk first, Mark end, int count, int bytes, ByteBuffer rows) {
        this.log = first.log;
        this.segment = first.segment;
        this.file = first.file;
        this.start = first.start;
        this.end = end;
        this.count = count;
        this.bytes = bytes;
        this.rows = rows;
    }

    /** Returns this chunk extended by one entry. Call at most once per chunk, because the result shares {@link #rows}. */
    Chunk with(RecordBatch batch, long position) {
        int at = count * ROW;
        ByteBuffer longer = at < rows.capacity() ? rows : ByteBuffer.wrap(Arrays.copyOf(rows.array(), 2 * at));
        longer.putInt(at, Math.toIntExact(position))
                .putInt(at + SIZE_AT, batch.sizeInBytes())
                .putInt(at + ENTRIES_AT, batch.entries())
                .putInt(at + DELTA_AT, batch.lastOffsetDelta())
                .putLong(at + TIME_AT, batch.maxTimestamp());
        return new Chunk(this, after(end, longer, count), count + 1, bytes + batch.sizeInBytes(), longer);
    }

    private static Mark after(Mark before, ByteBuffer rows, int row) {
        int at = row * ROW;
        return before.after(rows.getInt(at + ENTRIES_AT), rows.getInt(at + DELTA_AT) + 1L, rows.getLong(at + TIME_AT));
    }

    /** The mark after a row, from the mark before that row. */
    Mark after(Mark before, int row) {
        return after(before, rows, row);
    }

    /** The batches that overlap {@code [firstIndex, nextIndex)}. There must be at least one. */
    Chunk part(long firstIndex, long nextIndex) {
        int from = 0;
        Mark first = start;
        while (after(first, from).index() <= firstIndex) {
            first = after(first, from++);
        }
        int to = from;
        for (Mark mark = first; to < count && mark.index() < nextIndex; to++) {
            mark = after(mark, to);
        }
        return new Chunk(log, segment, file, first)
                .withRows(ByteBuffer.wrap(Arrays.copyOfRange(rows.array(), from * ROW, to * ROW)), to - from);
    }

    Mark beforeLastRow() {
        return afterRows(rows, count - 1);
    }

    /** Whether the batches are contiguous in the file and all of them occupy offsets. */
    boolean isOneRunOfRecords() {
        boolean isRun = endPosition(count - 1) - position(0) == bytes;
        for (int row = 0; isRun && row < count; row++) {
            isRun = rows.getInt(row * ROW + DELTA_AT) >= 0;
        }
        return isRun;
    }

    /** The total size of the batches in bytes. */
    int bytes() {
        return bytes;
    }

    boolean isFull() {
        return count >= MAX_ROWS || bytes >= MAX_BYTES;
    }

    /** Whether {@code value} lies in this chunk's range for the measure, start inclusive and end exclusive. */
    boolean crosses(Measure measure, long value) {
        return start.of(measure) <= value && value < end.of(measure);
    }

    long log() {
        return log;
    }

    long segment() {
        return segment;
    }

    int file() {
        return file;
    }

    Mark start() {
        return start;
    }

    Mark end() {
        return end;
    }

    int count() {
        return count;
    }

    int position(int row) {
        return rows.getInt(row * ROW);
    }

    int size(int row) {
        return rows.getInt(row * ROW + SIZE_AT);
    }

    long maxTimestamp(int row) {
        return rows.getLong(row * ROW + TIME_AT);
    }

    /** The position after a row's batch. */
    long endPosition(int row) {
        return (long) position(row) + size(row);
    }

    /** Bytes in the file, with the headers of the frames. */
    int storedBytes() {
        int frames = 1;
        for (int row = 1; row < count; row++) {
            frames += position(row) == endPosition(row - 1) ? 0 : 1;
        }
        return bytes + frames * Run.OVERHEAD;
    }

    byte[] encode() {
        return ByteBuffer.allocate(Integer.BYTES + 3 * Long.BYTES + count * ROW)
                .putInt(file)
                .putLong(start.index())
                .putLong(start.offset())
                .putLong(start.time())
                .put(rows.array(), 0, count * ROW)
                .array();
    }

    static Chunk decode(long log, long segment, byte[] value) {
        return Decoder.whole(ByteBuffer.wrap(value), "an index chunk", in -> {
            Chunk empty = new Chunk(log, segment, in.getInt(), new Mark(in.getLong(), in.getLong(), in.getLong()));
            int count = Math.max(1, in.remaining() / ROW);
            byte[] bytes = new byte[count * ROW];
            in.get(bytes);
            return empty.withRows(ByteBuffer.wrap(bytes), count);
        });
    }

    private Chunk withRows(ByteBuffer all, int rowCount) {
        int size = 0;
        for (int row = 0; row < rowCount; row++) {
            size += all.getInt(row * ROW + SIZE_AT);
        }
        return new Chunk(this, afterRows(all, rowCount), rowCount, size, all);
    }

    /** Avoids allocating a mark per row, because a replay processes millions of rows. */
    private Mark afterRows(ByteBuffer all, int rowCount) {
        long index = start.index();
        long offset = start.offset();
        long time = start.time();
        for (int at = 0; at < rowCount * ROW; at += ROW) {
            long offsets = all.getInt(at + DELTA_AT) + 1L;
            index += all.getInt(at + ENTRIES_AT);
            offset += offsets;
            time = offsets > 0 ? Math.max(time, all.getLong(at + TIME_AT)) : time;
        }
        return new Mark(index, offset, time);
    }
}

package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Collects frames in a small buffer, and writes them to the page cache. */
final class BufferedSink implements FrameSink {
    /** Fits into a core's cache, from which the write call copies the bytes. */
    private static final int BUFFER_BYTES = 256 << 10;

    /** Padding the file doubles the bytes written, which pays off only while the average fsync is at most this large. */
    private static final int SMALL_SYNC_BYTES = 8 << 10;

    private static final int SYNCS_OF_THE_AVERAGE = 8;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final Padding padding;
    private final long fileBytes;
    private AppendedFile file;
    private long averageSyncBytes;

    /** Bytes before this place have been written to the operating system, and the buffer starts here. */
    private volatile long written;

    BufferedSink(AppendedFile first, Padding padding, long fileBytes) {
        this.file = first;
        this.written = Place.startOf(first.number());
        this.padding = padding;
        this.fileBytes = fileBytes;
    }

    @Override
    public void begin(AppendedFile next) {
        file = next;
        written = Place.startOf(next.number());
    }

    @Override
    public void put(ByteBuffer bytes) throws IOException {
        for (int at = bytes.position(); at < bytes.limit(); ) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            int count = Math.min(bytes.limit() - at, buffer.remaining());
            buffer.put(buffer.position(), bytes, at, count).position(buffer.position() + count);
            at += count;
        }
    }

    @Override
    public void flush() throws IOException {
        if (buffer.position() > 0) {
            file.write(buffer.flip(), Place.position(written));
            long upTo = written + buffer.limit();
            written = upTo;
            buffer.clear();
        }
    }

    @Override
    public Disk.Operation<?> endRound(long bytes) throws IOException {
        flush();
        averageSyncBytes += (Math.min(bytes, BUFFER_BYTES) - averageSyncBytes) / SYNCS_OF_THE_AVERAGE;
        if (averageSyncBytes <= SMALL_SYNC_BYTES) {
            file.writeAhead(Place.position(written), fileBytes, padding);
        }
        return () -> true;
    }

    @Override
    public boolean isWritten(long upTo) {
        return written >= upTo;
    }
}

package io.gokafka.storage.rocksdb.shared;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file of the shared log that is being written, with its {@link FrameList}. One thread at a time writes, and one thread at a time syncs. */
final class AppendedFile implements Closeable {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(256 << 10).asReadOnlyBuffer();

    private final int number;
    private final WrittenFile frames;
    private final WrittenFile list;
    private long length;
    private long listLength;

    private AppendedFile(int number, WrittenFile frames, WrittenFile list) {
        this.number = number;
        this.frames = frames;
        this.list = list;
    }

    static AppendedFile create(LogFolder folder, int number) throws IOException {
        WrittenFile frames = WrittenFile.create(folder.file(number));
        try {
            return new AppendedFile(number, frames, WrittenFile.create(folder.frameList(number)));
        } catch (IOException e) {
            frames.close();
            throw e;
        }
    }

    int number() {
        return number;
    }

    void write(ByteBuffer bytes, long position) throws IOException {
        frames.write(bytes, position);
        length = Math.max(length, position + bytes.remaining());
    }

    /**
     * Writes zeros after the last frame, unless zeros are left there. A sync within the file's length does not write the file's metadata, and takes half
     * the time.
     */
    void writeAhead(long end, long maxLength) throws IOException {
        if (end >= length && end < maxLength) {
            write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), maxLength - end)), end);
        }
    }

    void sync() throws IOException {
        frames.sync();
    }

    void noteSynced(ByteBuffer record) throws IOException {
        list.write(record, listLength);
        listLength += record.remaining();
    }

    @Override
    public void close() {
        frames.close();
        list.close();
    }
}

package io.gokafka.storage.rocksdb.shared;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A file of the shared log that is open for appending, and its {@link FrameList}. Allows one writer and one fsync at a time. */
final class AppendedFile implements Closeable {
    private final int number;
    private final WrittenFile frames;
    private final WrittenFile list;

    /** Bytes written to the file, including the padding from {@link #writeAhead}. */
    private long length;

    private long listLength;

    private AppendedFile(int number, WrittenFile frames, WrittenFile list) {
        this.number = number;
        this.frames = frames;
        this.list = list;
    }

    static AppendedFile create(LogFolder folder, int number) throws IOException {
        return create(folder, number, WrittenFile.create(folder.file(number)));
    }

    /** Creates a file for direct I/O, which takes only whole, aligned blocks. */
    static AppendedFile createDirect(LogFolder folder, int number) throws IOException {
        return create(folder, number, WrittenFile.createDirect(folder.file(number)));
    }

    private static AppendedFile create(LogFolder folder, int number, WrittenFile frames) throws IOException {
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

    /** Writes consecutive buffers with one system call. */
    void write(List<ByteBuffer> parts, long position) throws IOException {
        frames.write(parts, position);
    }

    /**
     * Pads the file after the last frame, unless some padding remains. An fsync that does not extend the file need not write its
     * metadata, and takes half as long.
     */
    void writeAhead(long end, long maxLength, Padding padding) throws IOException {
        if (end >= length && end < maxLength) {
            write(padding.at(end, maxLength - end), end);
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

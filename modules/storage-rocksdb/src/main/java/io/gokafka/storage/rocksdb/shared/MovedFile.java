package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A new file of moved entries. It has a temporary name until it is published, and {@link #close} deletes an unpublished file. Not
 * thread-safe.
 */
final class MovedFile implements AutoCloseable {

    private final SharedFiles files;
    private final long salt;
    private final int number;
    private final Path temporary;
    private final RecentChunks chunks = new RecentChunks();
    private @Nullable WrittenFile out;
    private long length;
    private long syncedLength;

    MovedFile(SharedFiles files, long salt) {
        this.files = files;
        this.salt = salt;
        this.number = files.nextMovedFile();
        this.temporary = Disk.temporary(files.folder().file(number));
    }

    /** Adds the entries of one chunk. */
    void add(Run run) throws IOException {
        if (out == null) {
            out = WrittenFile.create(temporary);
        }
        Frame frame = Frame.of(FrameType.COPIED, run);
        long place = Place.of(number, length);
        ByteBuffer bytes = ByteBuffer.allocate(FrameHeader.SIZE + frame.length())
                .put(frame.header(0).encode(salt, place));
        frame.body().forEach(part -> bytes.put(part.duplicate()));
        out.write(bytes.flip(), length);
        chunks.add(place, run);
        length += bytes.limit();
        if (length - syncedLength >= Disk.BACKGROUND_STEP_BYTES) {
            sync();
        }
    }

    long length() {
        return length;
    }

    void sync() throws IOException {
        if (out != null) {
            out.sync();
            syncedLength = length;
        }
    }

    /** Durably renames the already fsynced file to its final name. Returns an empty list if it has no entries. */
    List<IndexedFile> publish() {
        if (length == 0) {
            return List.of();
        }
        try {
            Files.move(temporary, files.folder().file(number), StandardCopyOption.ATOMIC_MOVE);
            files.folder().sync();
        } catch (IOException e) {
            throw new StorageException("cannot rename " + temporary, e);
        }
        files.add(number);
        return List.of(new IndexedFile(number, length, chunks.ofFile(number)));
    }

    @Override
    public void close() throws IOException {
        if (out != null) {
            out.close();
            Files.deleteIfExists(temporary);
        }
    }
}

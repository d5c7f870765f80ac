package io.gokafka.storage.rocksdb.shared;

import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/**
 * A ballast file that reserves disk space, because freeing space first requires some: for a checkpoint, an index flush and the live bytes
 * of a rewritten file. Its size is 2 MiB plus a sixteenth of the shared files, capped at slightly more than one file, plus room for one
 * compaction of the index.
 *
 * <p>Only one thread resizes the reserve, but any thread may release it.
 */
record ReserveFile(Path path, long fileBytes) {
    private static final String NAME = "reserve";
    private static final int PART = 16;
    private static final long MIN_BYTES = 2L << 20;
    private static final int BLOCK = 256 << 10;

    /** The reserve grows only if the free space is at least this multiple of its target size. */
    private static final int ROOM = 4;

    static ReserveFile in(Path directory, long fileBytes) {
        return new ReserveFile(directory.resolve(NAME), fileBytes);
    }

    static ReserveFile beside(LogFolder folder, long fileBytes) {
        return new ReserveFile(folder.path().resolveSibling(NAME), fileBytes);
    }

    /** The disk's free space plus the size of the reserve. */
    long availableBytes() throws IOException {
        return freeBytes() + Math.max(0, Disk.sizeOf(path));
    }

    /** Whether the disk lacks room for one more file. */
    boolean isDiskExhausted() throws IOException {
        return freeBytes() < fileBytes;
    }

    /** Releases the reserve unless the disk already has room for {@code bytes} plus bookkeeping. */
    void makeRoom(long bytes) throws IOException {
        if (freeBytes() < bytes + minBytes() / 2) {
            var _ = release();
        }
    }

    /** Returns whether there was a reserve. */
    boolean release() throws IOException {
        return Files.deleteIfExists(path);
    }

    /** Writes random bytes, because zeros would reserve no space on a compressing file system. */
    void resize(long storedBytes, long mergeBytes) throws IOException {
        long wanted = minBytes() + mergeBytes + Math.min(storedBytes / PART, fileBytes + 2 * fileBytes / PART);
        long size = Math.max(0, Disk.sizeOf(path));
        if (size > 2 * wanted) {
            var _ = release();
            size = 0;
        }
        if (size < wanted && freeBytes() >= ROOM * wanted) {
            byte[] block = new byte[BLOCK];
            SplittableRandom random = new SplittableRandom(size);
            try (FileChannel channel =
                    size == 0 ? Disk.create(path) : FileChannel.open(path, StandardOpenOption.WRITE)) {
                for (long at = size; at < wanted; at += BLOCK) {
                    random.nextBytes(block);
                    Disk.write(channel, ByteBuffer.wrap(block, 0, (int) Math.min(BLOCK, wanted - at)), at);
                    if ((at + BLOCK) % Disk.BACKGROUND_STEP_BYTES < BLOCK) {
                        channel.force(false);
                    }
                }
            }
        }
    }

    /** Enough for a start and for some changes of the metadata. */
    private long minBytes() {
        return Math.min(MIN_BYTES, 2 * fileBytes);
    }

    private long freeBytes() throws IOException {
        return PortableFiles.usableSpace(path.resolveSibling("."));
    }
}

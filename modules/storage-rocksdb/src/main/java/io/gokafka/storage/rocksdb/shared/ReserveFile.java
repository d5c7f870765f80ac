package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/**
 * Holds some space back. Freeing space takes space first: for a checkpoint, for a flush of the index, and for the live bytes of a rewritten file. The
 * reserve is 2 MiB and a sixteenth of the shared files, and at most a little more than one file. The room for one merge of the index comes on top.
 *
 * <p>One thread resizes the reserve. Any thread may give the reserve up.
 */
record ReserveFile(Path path, long fileBytes) {
    private static final String NAME = "reserve";
    private static final int PART = 16;
    private static final long MIN_BYTES = 2L << 20;
    private static final int BLOCK = 256 << 10;

    /** The reserve grows while the disk has this many times the reserve's size. */
    private static final int ROOM = 4;

    static ReserveFile in(Path directory, long fileBytes) {
        return new ReserveFile(directory.resolve(NAME), fileBytes);
    }

    static ReserveFile beside(LogFolder folder, long fileBytes) {
        return new ReserveFile(folder.path().resolveSibling(NAME), fileBytes);
    }

    /** The free bytes of the disk, and those of the reserve. */
    long availableBytes() throws IOException {
        return freeBytes() + Math.max(0, Disk.sizeOf(path));
    }

    /** Whether the disk lacks room for one more file. */
    boolean isDiskExhausted() throws IOException {
        return freeBytes() < fileBytes;
    }

    /** Gives the reserve up, unless the disk has room for some bytes and for the bookkeeping. */
    void makeRoom(long bytes) throws IOException {
        if (freeBytes() < bytes + minBytes() / 2) {
            var _ = release();
        }
    }

    /** Returns whether there was a reserve. */
    boolean release() throws IOException {
        return Files.deleteIfExists(path);
    }

    /** The bytes are random, because a file system that compresses would hold no space back for zeros. */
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
                }
            }
        }
    }

    /** Enough for a start and for some changes of the metadata. */
    private long minBytes() {
        return Math.min(MIN_BYTES, 2 * fileBytes);
    }

    private long freeBytes() throws IOException {
        return Files.getFileStore(path.resolveSibling(".")).getUsableSpace();
    }
}

package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Holds some space back. Deleting a log takes a frame and a checkpoint, so a disk without any free space could never be freed. For one thread at a time. */
record ReserveFile(Path path, long size) {
    private static final long MAX_BYTES = 8L << 20;
    private static final int PART_OF_A_FILE = 16;

    /** The reserve comes back when the disk has this many times its size. */
    private static final int ROOM = 8;

    static ReserveFile in(Path directory, long fileBytes) {
        return new ReserveFile(directory.resolve("reserve"), Math.min(MAX_BYTES, fileBytes / PART_OF_A_FILE));
    }

    /** Returns whether there was a reserve. */
    boolean release() throws IOException {
        return Files.deleteIfExists(path);
    }

    /** The bytes are random, because a file system that compresses would hold no space back for zeros. */
    void restore() throws IOException {
        if (Disk.sizeOf(path) < size
                && Files.getFileStore(path.resolveSibling(".")).getUsableSpace() >= ROOM * size) {
            byte[] block = new byte[(int) Math.min(size, 256 << 10)];
            Random random = new Random(size);
            try (FileChannel channel = Disk.create(path)) {
                for (long at = 0; at < size; at += block.length) {
                    random.nextBytes(block);
                    Disk.write(channel, ByteBuffer.wrap(block), at);
                }
            }
        }
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;

/**
 * Frees the space of deleted files gradually. A file system that discards freed blocks does so during its next journal commit, which the
 * producers' fsyncs wait for. So a large file is renamed at once, and then truncated in small steps.
 *
 * <p>Not thread-safe.
 */
final class Trash {
    /** Ends like a temporary file, which the previous release deletes at startup. */
    static final String SUFFIX = ".deleted" + Disk.TEMPORARY;

    /** With less room than this many files need, freeing space is more urgent than latency. */
    private static final int FILES_OF_ROOM = 16;

    /** So it is with less than this share of the disk, which is more than the broker's {@code disk-reserve} can be. */
    private static final int DISK_PER_FREE_BYTE = 10;

    /**
     * A file is cut only at multiples of this. Linux zeroes the rest of a page or folio that is cut in the middle, and a socket may still
     * refer to it for a slow consumer.
     */
    private static final long STEP = Disk.BACKGROUND_STEP_BYTES;

    private final LogFolder folder;
    private final Deque<Path> files = new ArrayDeque<>();

    /** Takes over what an earlier process has left. */
    Trash(LogFolder folder) throws IOException {
        this.folder = folder;
        Disk.list(folder.path()).stream().filter(Trash::holds).forEach(files::add);
    }

    static boolean holds(Path file) {
        return file.toString().endsWith(SUFFIX);
    }

    /** Removes a file from its name, if it exists. The directory must be fsynced before {@link #empty}. */
    void add(Path file) throws IOException {
        if (Disk.sizeOf(file) <= STEP) {
            Files.deleteIfExists(file);
        } else {
            Path renamed = file.resolveSibling(file.getFileName() + SUFFIX);
            files.add(Files.move(file, renamed, StandardCopyOption.ATOMIC_MOVE));
        }
    }

    /** Deletes the files, using at most half of the disk's time. After a failure or an interrupt, the next call continues. */
    void empty() throws IOException {
        for (Path file = files.peek(); file != null; file = files.peek()) {
            long size = Disk.sizeOf(file);
            if (size > 0 && hasRoom(size) && isOnlyLink(file)) {
                shrink(file, size);
            }
            Files.deleteIfExists(file);
            files.remove();
        }
    }

    private boolean hasRoom(long fileBytes) throws IOException {
        return folder.freeBytes()
                >= Math.max(FILES_OF_ROOM * fileBytes, PortableFiles.totalSpace(folder.path()) / DISK_PER_FREE_BYTE);
    }

    /** Truncating would also destroy a copy that an operator has made with hard links. */
    private static boolean isOnlyLink(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                && Files.getAttribute(file, "unix:nlink").equals(1);
    }

    private static void shrink(Path file, long size) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (long left = (size - 1) / STEP * STEP; left > 0; left -= STEP) {
                long began = System.nanoTime();
                channel.truncate(left).force(true);
                LockSupport.parkNanos(System.nanoTime() - began);
            }
        }
    }
}

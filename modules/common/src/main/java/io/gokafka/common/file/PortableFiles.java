package io.gokafka.common.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * File operations that differ between operating systems or file systems.
 *
 * <p>Threading: thread-safe.
 */
public final class PortableFiles {
    private static final boolean IS_WINDOWS = System.getProperty("os.name", "").startsWith("Windows");
    private static final int RENAME_ATTEMPTS = 50;
    private static final Duration RENAME_BACKOFF = Duration.ofMillis(20);

    /** 4 PiB. Elastic file systems such as Amazon EFS report nearly 2^63 bytes, which overflows as soon as something is added. */
    private static final long MAX_SPACE = 1L << 52;

    /** One attempt to rename. */
    interface Rename {
        void run() throws IOException;
    }

    private PortableFiles() {}

    /**
     * The bytes that this process can still write to the file system of an existing path, from 0 to 4 PiB.
     *
     * @throws IOException if the file system cannot be queried
     */
    public static long usableSpace(Path path) throws IOException {
        return boundedSpace(Files.getFileStore(path).getUsableSpace());
    }

    /**
     * The size in bytes of the file system of an existing path, from 0 to 4 PiB.
     *
     * @throws IOException if the file system cannot be queried
     */
    public static long totalSpace(Path path) throws IOException {
        return boundedSpace(Files.getFileStore(path).getTotalSpace());
    }

    /** The operating system's figure is unsigned. */
    static long boundedSpace(long reported) {
        return reported < 0 ? MAX_SPACE : Math.min(reported, MAX_SPACE);
    }

    /** Whether {@link #syncDirectory} has an effect on this system. Without it, a power failure can lose a new or renamed file. */
    public static boolean canSyncDirectories() {
        return !IS_WINDOWS;
    }

    /**
     * Fsyncs a directory, which makes its entries durable. Does nothing on Windows, where Java cannot open a directory.
     *
     * @throws java.nio.channels.ClosedByInterruptException if the thread is interrupted
     * @throws IOException if the entries may not be durable
     */
    public static void syncDirectory(Path directory) throws IOException {
        syncDirectory(directory, IS_WINDOWS);
    }

    static void syncDirectory(Path directory, boolean isWindows) throws IOException {
        if (!isWindows) {
            try (FileChannel names = FileChannel.open(directory)) {
                names.force(true);
            }
        }
    }

    /**
     * Atomically renames a file or directory, replacing any file that has the new name. The new name is durable after
     * {@link #syncDirectory}.
     *
     * <p>Windows neither replaces an open file nor renames a directory that contains an open file. A reader or a virus scanner holds a file
     * only briefly, so on Windows this method retries for about a second.
     *
     * @throws AccessDeniedException on Windows, also if such a file stays open
     * @throws IOException as {@link Files#move} does
     */
    public static void rename(Path from, Path to) throws IOException {
        rename(
                () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING),
                IS_WINDOWS,
                () -> LockSupport.parkNanos(RENAME_BACKOFF.toNanos()));
    }

    static void rename(Rename rename, boolean isWindows, Runnable backoff) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                rename.run();
                return;
            } catch (FileSystemException e) {
                if (!isWindows || !mayBeInUse(e) || attempt == RENAME_ATTEMPTS) {
                    throw e;
                }
                backoff.run();
            }
        }
    }

    /** A sharing violation has no dedicated exception class, and its message is localized. */
    private static boolean mayBeInUse(FileSystemException failure) {
        return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
    }
}

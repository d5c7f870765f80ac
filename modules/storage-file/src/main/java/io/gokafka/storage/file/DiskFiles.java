package io.gokafka.storage.file;

import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Helpers for creating files and directories with owner-only permissions, and for making directory entries survive a crash. */
final class DiskFiles {
    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    private static final FileAttribute<?>[] OWNER_ONLY_FILE = attributes("rw-------");
    private static final FileAttribute<?>[] OWNER_ONLY_DIRECTORY = attributes("rwx------");
    private static final Set<OpenOption> WRITE = Set.of(StandardOpenOption.WRITE);
    private static final Set<OpenOption> CREATE = Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    private DiskFiles() {}

    private static FileAttribute<?>[] attributes(String permissions) {
        return POSIX
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    static void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, OWNER_ONLY_DIRECTORY);
    }

    /** Creates an empty file, which must not exist yet. Its directory entry is durable only after {@link #syncDirectory}. */
    static void createFile(Path file) throws IOException {
        Files.createFile(file, OWNER_ONLY_FILE);
    }

    /** Creates a file with the given content, without an fsync. Uninterruptible. */
    static void create(Path file, byte[] content) throws IOException {
        uninterruptibly(file, CREATE, channel -> writeAll(channel, ByteBuffer.wrap(content), 0));
    }

    /** Creates a file and fsyncs its content. Its directory entry is durable only after {@link #syncDirectory}. Uninterruptible. */
    static void createSynced(Path file, byte[] content) throws IOException {
        uninterruptibly(file, CREATE, channel -> {
            writeAll(channel, ByteBuffer.wrap(content), 0);
            channel.force(true);
        });
    }

    /** Overwrites the start of a file and fsyncs it. Uninterruptible. */
    static void overwriteSynced(Path file, byte[] content) throws IOException {
        uninterruptibly(file, WRITE, channel -> {
            writeAll(channel, ByteBuffer.wrap(content), 0);
            channel.force(false);
        });
    }

    /** Overwrites the start of a file, without an fsync. Uninterruptible. */
    static void writeOver(Path file, ByteBuffer bytes) throws IOException {
        uninterruptibly(file, WRITE, channel -> writeAll(channel, bytes, 0));
    }

    /** Writes a buffer, from index 0 to its limit, at the given file position. */
    static ByteBuffer writeAll(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        bytes.rewind();
        while (bytes.hasRemaining()) {
            channel.write(bytes, position + bytes.position());
        }
        return bytes;
    }

    /** Fsyncs a directory, which makes its entries durable. Uninterruptible. */
    static void syncDirectory(Path directory) throws IOException {
        uninterruptibly(() -> PortableFiles.syncDirectory(directory));
    }

    /** An operation on an open channel. It may be retried. */
    private interface Use {
        void of(FileChannel channel) throws IOException;
    }

    /** Opens, uses and closes a channel. It may be retried. */
    private interface Attempt {
        void run() throws IOException;
    }

    private static void uninterruptibly(Path path, Set<OpenOption> options, Use use) throws IOException {
        uninterruptibly(() -> {
            try (FileChannel channel = FileChannel.open(path, options, OWNER_ONLY_FILE)) {
                use.of(channel);
            }
        });
    }

    /** An interrupt closes the channel, so this retries the attempt on a new one and restores the interrupt status afterward. */
    private static void uninterruptibly(Attempt attempt) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    attempt.run();
                    return;
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Whether the path does not exist. The JDK's alternatives either treat every error as "no such file", or build two stack traces, which
     * costs more than all the rest of opening an empty log.
     */
    static boolean isAbsent(Path path) throws IOException {
        return sizeOf(path) < 0;
    }

    /** Whether the path is a directory. Unlike {@link Files#isDirectory}, this throws on an error instead of returning false. */
    static boolean isDirectory(Path path) throws IOException {
        BasicFileAttributes found =
                path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class);
        return found != null && found.isDirectory();
    }

    /** The file size in bytes, or -1 if the file is {@linkplain #isAbsent absent}. */
    static long sizeOf(Path path) throws IOException {
        BasicFileAttributes found =
                path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class);
        return found == null ? -1 : found.size();
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory, e);
        }
    }

    /** Deletes a directory recursively. Does nothing if it does not exist. */
    static void deleteTree(Path directory) throws IOException {
        if (isAbsent(directory)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (NoSuchFileException e) {
            if (Files.exists(directory)) {
                throw e;
            }
        } catch (UncheckedIOException e) {
            throw new IOException("cannot delete " + directory, e);
        }
    }
}

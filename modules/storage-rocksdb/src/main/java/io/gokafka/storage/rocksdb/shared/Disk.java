package io.gokafka.storage.rocksdb.shared;

import io.gokafka.common.file.PortableFiles;
import java.io.Closeable;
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
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** File operations that survive thread interrupts. New files and directories are accessible only to their owner. */
final class Disk {
    static final String TEMPORARY = ".tmp";

    /** Background work fsyncs after writing or freeing this much. In one large burst, it would delay the producers' fsyncs. */
    static final long BACKGROUND_STEP_BYTES = 4L << 20;

    /** The JDK copies a heap buffer through a native buffer of the same size, and keeps that buffer for the thread. */
    private static final int MAX_CALL_BYTES = 256 << 10;

    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    /** An operation that is safe to retry. */
    interface Operation<T> {
        T run() throws IOException;
    }

    private Disk() {}

    /** Retries an operation whose channel was closed by an interrupt of this thread, then restores the interrupt status. */
    static <T> T uninterruptibly(Operation<T> operation) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return operation.run();
                } catch (ClosedByInterruptException _) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Creates or truncates a file and opens it for writing. */
    static FileChannel create(Path file) throws IOException {
        Set<OpenOption> options =
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        return FileChannel.open(file, options, permissions("rw-------"));
    }

    static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory, permissions("rwx------"));
        }
    }

    private static FileAttribute<?>[] permissions(String text) {
        return POSIX
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))}
                : new FileAttribute<?>[0];
    }

    /** Writes the remaining bytes without moving the buffer's position. */
    static int write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        int length = bytes.remaining();
        for (int done = 0; done < length; ) {
            int count = bytes.isDirect() ? length - done : Math.min(length - done, MAX_CALL_BYTES);
            done += channel.write(bytes.slice(bytes.position() + done, count), position + done);
        }
        return length;
    }

    /** Reads until the buffer is full or the file ends, without moving the buffer's position. Returns the number of bytes read. */
    static int read(FileChannel channel, ByteBuffer into, long position) throws IOException {
        int done = 0;
        while (done < into.remaining()) {
            int count = channel.read(
                    into.slice(into.position() + done, Math.min(into.remaining() - done, MAX_CALL_BYTES)),
                    position + done);
            if (count < 0) {
                break;
            }
            done += count;
        }
        return done;
    }

    /** Replaces a file atomically. The new content is durable after {@link #syncDirectory}. */
    static void replace(Path file, ByteBuffer content) throws IOException {
        Path temporary = temporary(file);
        var _ = uninterruptibly(() -> {
            try (FileChannel channel = create(temporary)) {
                write(channel, content, 0);
                channel.force(true);
                return true;
            }
        });
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    static Path temporary(Path file) {
        return file.resolveSibling(file.getFileName() + TEMPORARY);
    }

    static void syncDirectory(Path directory) throws IOException {
        var _ = uninterruptibly(() -> {
            PortableFiles.syncDirectory(directory);
            return true;
        });
    }

    /** Returns an empty list if the directory does not exist. */
    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory, e);
        }
    }

    /** Deletes all files in a directory, which must have no subdirectories. */
    static void empty(Path directory) throws IOException {
        for (Path file : list(directory)) {
            Files.delete(file);
        }
    }

    /** A file's size in bytes, or -1 if it is missing. */
    static long sizeOf(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException _) {
            return -1;
        }
    }

    /** Only for a channel whose writes are already fsynced or no longer matter. */
    static void closeQuietly(Closeable channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // The descriptor is released all the same.
        }
    }
}

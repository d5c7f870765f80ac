package io.gokafka.storage.rocksdb.shared;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A file that many threads write and fsync. An interrupt closes a {@link FileChannel} for all its users, but one interrupted thread must
 * not fail all logs, so writes are retried on a new channel.
 *
 * <p>An fsync cannot be retried that way: Linux reports a writeback error once to each descriptor that was open at the time, and the
 * interrupt may have swallowed that report. It is retried instead on a spare channel, which was opened with the file and is never
 * interrupted.
 *
 * <p>Thread-safe.
 */
final class WrittenFile implements Closeable {
    private final Path path;
    private final Set<OpenOption> options;
    private final FileChannel spare;
    private final FileChannel forSyncs;
    private volatile FileChannel forWrites;

    private WrittenFile(Path path, Set<OpenOption> options, FileChannel spare, FileChannel channel) {
        this.path = path;
        this.options = options;
        this.spare = spare;
        this.forSyncs = channel;
        this.forWrites = channel;
    }

    /** Creates or truncates a file. Its directory entry is durable only after the directory is fsynced. */
    static WrittenFile create(Path path) throws IOException {
        return create(path, Set.of(StandardOpenOption.WRITE));
    }

    /** Like {@link #create}, but the writes bypass the page cache. */
    static WrittenFile createDirect(Path path) throws IOException {
        return create(path, Set.of(StandardOpenOption.WRITE, directOption()));
    }

    /** Naming the constant in code causes a compiler warning that cannot be suppressed. */
    private static OpenOption directOption() throws IOException {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new IOException("this Java runtime has no direct I/O", e);
        }
    }

    private static WrittenFile create(Path path, Set<OpenOption> options) throws IOException {
        FileChannel spare = Disk.uninterruptibly(() -> Disk.create(path));
        try {
            return new WrittenFile(path, options, spare, FileChannel.open(path, options));
        } catch (IOException | RuntimeException e) {
            Disk.closeQuietly(spare);
            throw e;
        }
    }

    /** Writes the remaining bytes without moving the buffer's position. Calls must not overlap. */
    void write(ByteBuffer bytes, long position) throws IOException {
        write(() -> Disk.write(openForWrites(), bytes, position));
    }

    /** Like {@link #write(ByteBuffer, long)}, for consecutive buffers, none of which is empty. */
    void write(List<ByteBuffer> parts, long position) throws IOException {
        write(() -> {
            ByteBuffer[] left = parts.stream().map(ByteBuffer::duplicate).toArray(ByteBuffer[]::new);
            FileChannel channel = openForWrites().position(position);
            while (left[left.length - 1].hasRemaining()) {
                channel.write(left);
            }
            return true;
        });
    }

    private void write(Disk.Operation<?> attempt) throws IOException {
        while (true) {
            try {
                var _ = Disk.uninterruptibly(attempt);
                return;
            } catch (ClosedChannelException e) {
                if (!spare.isOpen()) {
                    throw e;
                }
            }
        }
    }

    private FileChannel openForWrites() throws IOException {
        if (!forWrites.isOpen() && spare.isOpen()) {
            forWrites = FileChannel.open(path, options);
        }
        return forWrites;
    }

    /** Makes all earlier writes durable. One thread at a time may call this, concurrently with the writer. */
    void sync() throws IOException {
        try {
            forSyncs.force(false);
        } catch (ClosedChannelException _) {
            syncSpare();
        }
    }

    private void syncSpare() throws IOException {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            try {
                spare.force(false);
                done.complete(true);
            } catch (IOException | RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        });
        try {
            done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException("cannot fsync " + path, e.getCause());
        }
    }

    @Override
    public void close() {
        List.of(spare, forSyncs, forWrites).forEach(Disk::closeQuietly);
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.common.file.FileDescriptors;
import io.gokafka.storage.rocksdb.common.Faults;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The readable files. A reader <em>pins</em> its files. A <em>retired</em> file accepts no new pins, and is deleted when its last pin is
 * released.
 *
 * <p>Thread-safe.
 */
final class SharedFiles implements AutoCloseable {
    private final LogFolder folder;
    private final ReadChannels channels;
    private final AtomicLong removals = new AtomicLong();
    private final AtomicInteger movedFiles;

    /** Guarded by itself. */
    private final Trash trash;

    /** Guarded by {@code this}, as are the next two fields. */
    private final Set<Integer> present;

    private final Set<Integer> retired = new HashSet<>();

    /** The reference count of each pinned file; always positive. */
    private final Map<Integer, Integer> pins = new HashMap<>();

    SharedFiles(LogFolder folder, RocksSettings settings, Checkpoint checkpoint) throws IOException {
        NavigableSet<Integer> found = folder.files();
        this.folder = folder;
        this.trash = new Trash(folder);
        this.channels = new ReadChannels(folder, FileDescriptors.forStorage(settings.maxOpenFiles()) / 2);
        this.movedFiles = new AtomicInteger(Math.max(checkpoint.movedFiles(), found.isEmpty() ? 0 : -found.first()));
        this.present = new HashSet<>(found);
    }

    LogFolder folder() {
        return folder;
    }

    /** A number for a new file of moved entries. */
    int nextMovedFile() {
        return -movedFiles.updateAndGet(Math::incrementExact);
    }

    int movedFiles() {
        return movedFiles.get();
    }

    synchronized void add(int file) {
        present.add(file);
    }

    synchronized boolean has(int file) {
        return present.contains(file);
    }

    synchronized NavigableSet<Integer> all() {
        return new TreeSet<>(present);
    }

    /** Incremented before entries are removed. If a reader cannot find an entry and this count has not changed, the log is corrupt. */
    long removals() {
        return removals.get();
    }

    void announceRemoval() {
        removals.incrementAndGet();
    }

    /** Pins all the files or none; throws {@link MissingEntryException} when a file is retired or missing. */
    synchronized void pin(int[] wanted) {
        for (int file : wanted) {
            if (!present.contains(file)) {
                throw new MissingEntryException(folder.file(file) + " is missing");
            }
        }
        for (int file : wanted) {
            pins.merge(file, 1, Integer::sum);
        }
    }

    synchronized void unpin(int[] pinned) {
        for (int file : pinned) {
            pins.computeIfPresent(file, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    synchronized void retire(Collection<Integer> replaced) {
        announceRemoval();
        replaced.forEach(present::remove);
        retired.addAll(replaced);
    }

    /** Deletes the retired files that nobody reads, and waits until their space is free. */
    void deleteRetired() throws IOException {
        synchronized (trash) {
            deleteUnusedRetired();
            trash.empty();
        }
    }

    private void deleteUnusedRetired() throws IOException {
        List<Integer> unused = unusedRetired();
        for (int file : unused) {
            channels.close(file);
            folder.delete(file, trash);
            synchronized (this) {
                retired.remove(file);
            }
        }
        if (!unused.isEmpty()) {
            folder.sync();
        }
    }

    /** Closes the channels of externally deleted files, which would otherwise hide the loss from readers and the scrub. */
    void closeVanished() throws IOException {
        NavigableSet<Integer> vanished = all();
        vanished.removeAll(folder.files());
        vanished.forEach(channels::close);
    }

    private synchronized List<Integer> unusedRetired() {
        return retired.stream().filter(file -> !pins.containsKey(file)).toList();
    }

    /**
     * Fills a buffer from a pinned file, without moving its position.
     *
     * @throws CorruptLogException if the file is missing or too short, or the disk cannot read the bytes
     */
    void read(int file, long position, ByteBuffer into) {
        try {
            if (Disk.uninterruptibly(() -> channels.use(file, channel -> Disk.read(channel, into, position)))
                    < into.remaining()) {
                throw new CorruptLogException(folder.file(file) + " ends before byte " + (position + into.remaining()));
            }
        } catch (NoSuchFileException _) {
            throw new CorruptLogException(folder.file(file) + " is missing");
        } catch (IOException e) {
            throw Faults.ofReading("cannot read " + folder.describe(Place.of(file, position)), e);
        }
    }

    /**
     * Sends part of a pinned file with zero copy, and returns the number of bytes that the target accepted.
     *
     * @throws IOException if the target fails
     */
    long transfer(int file, long position, int count, WritableByteChannel target) throws IOException {
        try {
            return channels.use(file, channel -> {
                long sent = channel.transferTo(position, count, target);
                if (sent == 0 && channel.size() < position + count) {
                    throw new EOFException(folder.file(file) + " ends before byte " + (position + count));
                }
                return sent;
            });
        } catch (IOException e) {
            // The exception does not say whether the file or the target failed. A plain read throws if it was the file.
            read(file, position, ByteBuffer.allocate(Math.min(count, 64 << 10)));
            read(file, position + count - 1, ByteBuffer.allocate(1));
            throw e;
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}

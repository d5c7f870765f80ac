package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Manages the directories of all logs. A directory appears and disappears atomically, because it is built and deleted under a name that no
 * log can have.
 */
final class LogDirectories {
    private static final String UNFINISHED = "~new";
    static final String DELETED = "~deleted";
    private static final String DAMAGED = "~damaged";
    private static final String DISCARDED = "~discarded";
    /**
     * A log's serials start at a random value below this, so that {@link Journal} data from a deleted log with the same name matches no
     * segment of the new one.
     */
    private static final long FIRST_SERIALS = 1L << 40;

    private final Path root;
    private final ReentrantLock discarding = new ReentrantLock();
    private final AtomicLong discarded = new AtomicLong();
    /** Fsyncs the root directory, which makes the log names durable. */
    private final SharedSync names;

    private final ImageFolders imageFolders;

    LogDirectories(Path root) {
        this.root = root;
        this.names = new SharedSync(() -> DiskFiles.syncDirectory(root));
        this.imageFolders = new ImageFolders(root, names);
    }

    Path root() {
        return root;
    }

    Path of(LogId id) {
        return root.resolve(id.value());
    }

    /**
     * @throws StorageException if an I/O error prevents the check
     */
    boolean exists(LogId id) {
        try {
            return DiskFiles.isDirectory(of(id));
        } catch (IOException e) {
            throw new StorageException("cannot check whether a log exists in " + of(id), e);
        }
    }

    Set<LogId> list() throws IOException {
        Set<LogId> ids = new TreeSet<>();
        for (Path path : DiskFiles.list(root)) {
            if (DiskFiles.isDirectory(path)) {
                idOf(path.getFileName().toString()).ifPresent(ids::add);
            }
        }
        return ids;
    }

    /** The directories of the quarantined logs. */
    Map<LogId, Path> keptAside() throws IOException {
        Map<LogId, Path> kept = new TreeMap<>();
        for (Path path : DiskFiles.list(root)) {
            String name = path.getFileName().toString();
            if (name.endsWith(DAMAGED)) {
                idOf(name.substring(0, name.length() - DAMAGED.length())).ifPresent(id -> kept.put(id, path));
            }
        }
        return kept;
    }

    private static Optional<LogId> idOf(String name) {
        try {
            return Optional.of(new LogId(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Durably creates an empty log. */
    Manifest create(LogId id, BulkSync syncs) throws IOException {
        Path unfinished = root.resolve(id + UNFINISHED);
        try {
            DiskFiles.createDirectory(unfinished);
        } catch (FileAlreadyExistsException ofAFailedCreation) {
            DiskFiles.deleteTree(unfinished);
            DiskFiles.createDirectory(unfinished);
        }
        Manifest manifest =
                LogRecovery.create(unfinished, ThreadLocalRandom.current().nextLong(1, FIRST_SERIALS), syncs);
        PortableFiles.rename(unfinished, of(id));
        syncs.durably(() -> {}, names::run);
        return manifest;
    }

    /** Durably deletes a log, if it exists, along with its quarantined data. */
    void delete(LogId id) throws IOException {
        Path deleted = root.resolve(id + DELETED);
        DiskFiles.deleteTree(deleted);
        if (exists(id)) {
            try {
                rename(of(id), deleted);
            } catch (AtomicMoveNotSupportedException | AccessDeniedException cannotBeRenamed) {
                imageFolders.delete(id, of(id));
            }
            DiskFiles.deleteTree(deleted);
        }
        discardAside(id);
    }

    /** Durably quarantines a log by moving it to a name that no log can have. */
    Path setAside(LogId id) throws IOException {
        discardAside(id);
        Path damaged = damaged(id);
        try {
            rename(of(id), damaged);
        } catch (AtomicMoveNotSupportedException | AccessDeniedException cannotBeRenamed) {
            imageFolders.empty(of(id), damaged);
        }
        return damaged;
    }

    /**
     * Deletes a log's quarantined data, if any. Gives it a unique name first, so that the log can be quarantined again in the meantime.
     */
    void discardAside(LogId id) throws IOException {
        Path last = root.resolve(id + DISCARDED + discarded.incrementAndGet());
        discarding.lock();
        try {
            if (Files.notExists(damaged(id))) {
                return;
            }
            rename(damaged(id), last);
        } catch (AtomicMoveNotSupportedException | AccessDeniedException cannotBeRenamed) {
            DiskFiles.deleteTree(damaged(id)); // a partial remainder cannot be mistaken for a log
        } finally {
            discarding.unlock();
        }
        DiskFiles.deleteTree(last);
    }

    Path damaged(LogId id) {
        return root.resolve(id + DAMAGED);
    }

    private void rename(Path from, Path to) throws IOException {
        PortableFiles.rename(from, to);
        names.run();
    }

    /** Fsyncs directory changes that a crash left unsynced, and removes the remains of interrupted creations and deletions. */
    void removeLeftovers() throws IOException {
        // Fsync before deleting anything, or a log whose rename is not on disk yet could reappear with files missing.
        DiskFiles.syncDirectory(root);
        for (Path path : DiskFiles.list(root)) {
            if (isLeftover(path)) {
                imageFolders.finishDeletion(path);
                DiskFiles.deleteTree(path);
            }
        }
    }

    /** Whether a path is left over from a creation or deletion that a crash interrupted. */
    static boolean isLeftover(Path path) {
        String name = path.getFileName().toString();
        return !name.equals(UnsyncedLogs.NAME)
                && (name.endsWith(UNFINISHED) || name.endsWith(DELETED) || name.contains(DISCARDED));
    }
}

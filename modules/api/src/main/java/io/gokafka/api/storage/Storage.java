package io.gokafka.api.storage;

import io.gokafka.api.LogId;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The stores of all replicas on one broker.
 *
 * <p><b>Lifecycle.</b> From {@link StorageProvider#open} to {@link #close}. A replica's store is open at most once at a time; closing the
 * storage closes any stores that are still open.
 *
 * <p><b>Durability and failure.</b> {@link #open} and {@link #delete} have reached the disk when they return. After a crash during
 * {@code delete}, the log is either intact or gone from {@link #list}.
 *
 * <p><b>Threading.</b> Thread-safe. Different replicas never block each other for longer than a disk operation.
 */
public interface Storage extends AutoCloseable {
    /** The replicas that have a store here. */
    Set<LogId> list();

    /**
     * Opens a replica's store, creating an empty one if there is none. Recovers from a crash by truncating a partially written tail to the
     * last complete batch with a valid checksum. Unless that tail provably was never fsynced, the replica's vote is first {@linkplain
     * Vote#inDoubt marked as in doubt}. After a clean close, at most the last segment is read.
     *
     * @throws CorruptLogException if the existing data is corrupt before its tail, or part of it is missing; nothing is changed
     * @throws StorageException if it cannot be read; nothing is changed
     */
    ReplicaStore open(LogId id, LogConfig config);

    /** Deletes a replica's store, which must be closed; does nothing if there is none. */
    void delete(LogId id);

    /**
     * Quarantines a replica's corrupt, closed store, so that the next {@link #open} creates an empty one. Durable when it returns. If the
     * storage engine can, it keeps the old data for people to examine, and reports it in {@link #keptAside} rather than in {@link #list}.
     * That data is removed when the log is quarantined again or deleted, and by {@link #discardAside}.
     *
     * <p>The default deletes the store. That is enough for a running broker, which calls this only when another broker leads the log's
     * group. A storage engine that can be {@linkplain StorageProvider#inspect inspected} must keep the store, because cluster recovery may
     * quarantine the last copy.
     *
     * @return where the data is kept, if it is; the storage directory for a store that has no files of its own
     */
    default Optional<Path> setAside(LogId id) {
        delete(id);
        return Optional.empty();
    }

    /**
     * The logs that have {@linkplain #setAside quarantined} data, and where it is, including data kept before a restart. The log itself may
     * or may not exist again.
     *
     * <p>By default, nothing is kept.
     */
    default Map<LogId, Path> keptAside() {
        return Map.of();
    }

    /**
     * Deletes a log's quarantined data and frees its space; does nothing if there is none. The log itself is unaffected, and may be open.
     * Whatever a crash leaves of the data is either removed at the next startup or still {@linkplain #keptAside kept}.
     *
     * @throws StorageException if the deletion failed; the log itself is unharmed
     */
    default void discardAside(LogId id) {}

    /**
     * Adds a listener that is notified when a single failure takes down all logs at once, such as the failure of a database that they
     * share. This way, even logs that nobody is using learn of it. The listener is called once per failure, by the thread that encountered
     * it, and must not hold up that thread.
     *
     * <p>A {@link CorruptLogException} means that the shared data is corrupt, and the broker then terminates. {@link StorageProvider#open}
     * must throw it from then on, so that the next startup begins with different files rather than the same corruption.
     *
     * <p>By default there is no such failure: each log fails individually, in the call that encounters the fault.
     */
    default void onFailure(Consumer<StorageException> listener) {}

    /**
     * Whether the logs can be compacted ({@link PartitionLog#rewrite}). A storage engine that cannot compact keeps all records of a
     * compacted topic, which costs space but is still correct. All storage engines accept {@linkplain io.gokafka.api.record.Hole holes}.
     */
    default boolean canCompact() {
        return false;
    }

    /**
     * Statistics for the broker's metrics; empty for a storage engine that has none. Never blocks or throws, even after a failure or a
     * close.
     */
    default Optional<StorageFigures> figures() {
        return Optional.empty();
    }

    /**
     * Whether the entries and snapshots of all logs are stored in the same files. Reading one log may then take a disk read per entry,
     * while snapshots share their fsyncs, so the broker saves snapshots more often. False by default; never changes.
     */
    default boolean sharesFiles() {
        return false;
    }

    /**
     * Lets the storage engine see whether the broker is rejecting records because it is short of disk space. An engine that frees space
     * lazily should then free all that it can.
     *
     * @param isFull never blocks, and may be called by any thread
     */
    default void watchDisk(BooleanSupplier isFull) {}

    /**
     * How many bytes of free disk space the storage engine needs for its own work, such as the rest of an index rebuild. The broker does
     * not count them as free, so producers cannot use them. 0 by default. Never blocks or throws, and may be called by any thread.
     */
    default long heldBackBytes() {
        return 0;
    }

    /** A cheaper way to check for corruption than reading one log at a time. By default there is none. */
    default Optional<StorageScrub> scrub() {
        return Optional.empty();
    }

    /** Makes everything durable and releases the storage. */
    @Override
    void close();
}

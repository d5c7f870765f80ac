package io.gokafka.api.storage;

import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/**
 * The entry point of a storage plugin, discovered by {@link java.util.ServiceLoader} and selected by name ({@code storage=...}).
 *
 * <p><b>Lifecycle.</b> Has a public no-argument constructor that does nothing. {@link #open} is called once for a broker's data directory.
 * <b>Threading.</b> Called by a single thread.
 */
public interface StorageProvider {
    /** The name used in the configuration: lowercase, and unique among storage plugins. */
    String name();

    /** The plugin's own settings; their names begin with {@code storage.} and {@link #name()}. */
    List<ConfigKey<?>> settings();

    /**
     * Checks that this storage engine can run in this process, for example by loading its native library. The broker calls this before it
     * assigns a new data directory to this engine.
     *
     * <p>Optional: by default, a storage engine runs everywhere.
     *
     * @throws StorageException if the engine cannot run; the message tells the operator why
     */
    default void checkPlatform() {}

    /**
     * Whether this storage engine wrote an existing directory. The broker calls this when a data directory has files but does not specify
     * its engine. Changes nothing.
     *
     * <p>Optional: by default, a storage engine recognizes no directory.
     *
     * @throws StorageException if the directory cannot be read
     */
    default boolean recognises(Path directory) {
        return false;
    }

    /**
     * Opens the storage of one broker, creating whatever is missing.
     *
     * @throws CorruptLogException if the data shared by all logs is corrupt, so that none of them can be opened. If other brokers also have
     *     its logs, the broker then quarantines the directory and opens an empty one
     * @throws StorageException if the directory cannot be used; the message tells the operator why
     */
    Storage open(StorageContext context);

    /**
     * Like {@link #open(StorageContext)}, for a storage engine that can delay its writes
     * until a sync. This is the method that the broker calls. A provider that wraps another provider forwards the call.
     *
     * <p>Optional: by default, {@code use} is ignored.
     */
    default Storage open(StorageContext context, StorageUse use) {
        return open(context);
    }

    /**
     * Whether a directory has an outdated format, which must be {@linkplain #convert converted} before it can be opened. Changes nothing.
     *
     * <p>Optional: by default, a storage engine opens every format that it has ever written.
     *
     * @throws StorageException if the directory cannot be read
     */
    default boolean needsConversion(StorageContext context) {
        return false;
    }

    /**
     * Converts a directory that {@linkplain #needsConversion needs it} to the current format, in place. The broker calls this at startup,
     * before {@link #open}. The result must be readable by the previous release, so that an upgrade can be rolled back.
     *
     * <p><b>Durability and failure.</b> Durable on return. If the call fails or the process is killed, nothing is lost, and the next call
     * continues. A corrupt log does not fail the conversion, but {@link Storage#open} must throw {@link CorruptLogException} for it afterward.
     *
     * @param progress receives the completed fraction, from 0 to 1; an exception from it ends the call
     * @return the corrupt logs, each with a description for the operator
     * @throws CorruptLogException if the data shared by all logs is corrupt; {@code open} must then throw it too
     * @throws StorageException if the disk fails or lacks space; the message says how many bytes are missing
     */
    default Map<LogId, String> convert(StorageContext context, DoubleConsumer progress) {
        throw new UnsupportedOperationException("storage=" + name() + " has no format to convert");
    }

    /**
     * Opens the storage of a stopped broker for inspection, without changing anything; see {@link StorageInspection}. The directory is
     * locked against brokers, and may be on a read-only file system.
     *
     * <p>Optional: by default, a storage engine cannot be inspected.
     *
     * @return the inspection; empty if this engine does not support one
     * @throws CorruptLogException if the storage is so corrupt that none of it can be read
     * @throws StorageException if the directory cannot be read, or does not belong to this engine
     */
    default Optional<StorageInspection> inspect(StorageContext context) {
        return Optional.empty();
    }

    /**
     * Like {@link #inspect}, but continues where it can after corruption that may have affected any log. All logs then count as corrupt,
     * and are left to {@link StorageInspection#salvage}. The default calls {@code inspect}.
     */
    default Optional<StorageInspection> inspectToSalvage(StorageContext context) {
        return inspect(context);
    }
}

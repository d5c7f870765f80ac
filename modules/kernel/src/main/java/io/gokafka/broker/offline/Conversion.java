package io.gokafka.broker.offline;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.broker.offline.ConversionListener.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Migrates all of a broker's logs, votes and snapshots to another storage engine.
 *
 * <p><b>Crash safety.</b> The new storage is built in its own directory, and nothing refers to it until it has been closed, reopened and
 * compared byte for byte with the old one. A single atomic update of {@code broker.properties} then makes it the broker's data. A broker
 * starts from the old data before that update and from the new data after it, and either is complete.
 *
 * <p><b>Resuming.</b> An interrupted conversion continues from the contents of the new directory, without trusting them: votes and
 * snapshots are stored again, and everything is compared. If the broker has run in the meantime, the comparison finds the stale logs, and
 * they are copied again.
 *
 * <p>Not thread-safe.
 */
public final class Conversion {
    /**
     * The outcome of a conversion.
     *
     * @param logs the number of logs
     * @param bytes the total size of their batches
     * @param oldFolder the directory with the old data, which is left in place
     * @param newFolder the directory with the new data
     */
    public record Result(int logs, long bytes, Path oldFolder, Path newFolder) {}

    private final StoppedBroker broker;
    private final StorageProvider from;
    private final StorageProvider to;
    private final Settings settings;
    private final LogConfig config;
    private final ConversionListener listener;
    private long bytes;

    /**
     * Creates a conversion without starting it.
     *
     * @param broker must be opened for modification, and its data must belong to {@code from}
     * @param settings the plugins' settings
     * @param config how the new logs are split into segments
     */
    public Conversion(
            StoppedBroker broker,
            StorageProvider from,
            StorageProvider to,
            Settings settings,
            LogConfig config,
            ConversionListener listener) {
        this.broker = broker;
        this.from = from;
        this.to = to;
        this.settings = settings;
        this.config = config;
        this.listener = listener;
    }

    /**
     * Runs the conversion.
     *
     * @throws StorageException if a storage fails or the old data is corrupt; the broker then keeps using the old data
     * @throws IOException if a directory cannot be created or removed
     */
    public Result run() throws IOException {
        Path source = broker.storageFolder();
        StorageFolder folder = broker.nextFolder(to.name());
        Path target = broker.path().resolve(folder.name());
        new OldFolders(broker).removeUnfinished(folder);
        Folders.checkSpace(source, target);

        Folders.create(target);
        int logs;
        try (Storage old = open(from, source)) {
            Set<LogId> ids = new TreeSet<>(old.list());
            logs = ids.size();
            copy(old, ids, target, false);
            Map<LogId, String> differing = compare(old, ids, target);
            if (!differing.isEmpty()) {
                copy(old, differing.keySet(), target, true);
                differing = compare(old, ids, target);
            }
            if (!differing.isEmpty()) {
                throw new StorageException(
                        "the copy does not match the original: " + differing + "; the broker still uses the original");
            }
        }
        listener.begins(Phase.SWITCH);
        broker.switchTo(to.name(), folder);
        return new Result(logs, bytes, source, target);
    }

    /**
     * Copies logs to the target.
     *
     * @param restart whether to discard what the target already has of these logs
     */
    private void copy(Storage old, Set<LogId> ids, Path target, boolean restart) {
        listener.begins(Phase.COPY);
        try (Storage fresh = openTarget(target)) {
            for (LogId id : new TreeSet<>(fresh.list())) {
                if (restart ? ids.contains(id) : !ids.contains(id)) {
                    fresh.delete(id);
                }
            }
            for (LogId id : ids) {
                listener.log(id);
                try (ReplicaStore in = old.open(id, config);
                        ReplicaStore out = fresh.open(id, config)) {
                    new LogCopy(id, in, out, listener::done).run();
                }
            }
        }
    }

    /** Reopens the target, to compare it as a starting broker would find it. */
    private Map<LogId, String> compare(Storage old, Set<LogId> ids, Path target) {
        listener.begins(Phase.COMPARE);
        Map<LogId, String> differing = new TreeMap<>();
        bytes = 0;
        try (Storage fresh = openTarget(target)) {
            if (!fresh.list().equals(ids)) {
                throw new StorageException("the copy and the original contain different logs: " + fresh.list());
            }
            for (LogId id : ids) {
                listener.log(id);
                try (ReplicaStore in = old.open(id, config);
                        ReplicaStore out = fresh.open(id, config)) {
                    new LogComparison(in, out, this::compared).difference().ifPresent(d -> differing.put(id, d));
                }
            }
        }
        return differing;
    }

    private void compared(long more) {
        bytes += more;
        listener.done(more);
    }

    private Storage openTarget(Path target) {
        try {
            return open(to, target);
        } catch (StorageException e) {
            throw new StorageException(
                    e.getMessage() + "; if " + target
                            + " is left over from an earlier attempt, delete it and convert again",
                    e);
        }
    }

    private Storage open(StorageProvider provider, Path folder) {
        return provider.open(context(folder), StorageUse.SYNCED);
    }

    private StorageContext context(Path folder) {
        return new StorageContext(folder, settings, Clock.systemUTC());
    }

    /**
     * Removes the data that the broker no longer uses.
     *
     * @return the number of directories removed
     */
    public static int deleteOld(StoppedBroker broker, ConversionListener listener) throws IOException {
        listener.begins(Phase.DELETE);
        return new OldFolders(broker).removeOld();
    }
}

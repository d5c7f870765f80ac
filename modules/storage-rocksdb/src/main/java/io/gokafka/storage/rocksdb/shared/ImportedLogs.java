package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A shared log that a conversion fills. Unlike {@link SharedStorage}, it accepts the names of quarantined logs, does no background work
 * and reserves no disk space. Not thread-safe.
 */
public final class ImportedLogs implements AutoCloseable {
    private final Engine engine;

    /** Opens or creates the shared log in the context's directory. */
    public ImportedLogs(StorageContext context, RocksSettings settings) {
        engine = Engine.open(SharedStorage.options(context, settings, true, false), _ -> {});
    }

    /** Opens a log by its stored name, creating it if necessary. */
    public ReplicaStore open(LogId name, LogConfig config) {
        return engine.open(name, config, () -> {});
    }

    /** Deletes the logs that cannot be opened. */
    public void deleteDamaged() {
        for (LogId name : engine.list()) {
            try {
                open(name, LogConfig.DEFAULT).close();
            } catch (CorruptLogException _) {
                engine.delete(name);
            }
        }
    }

    /**
     * Makes logs of a closed shared log throw {@link CorruptLogException} whenever they are opened. Durable on return.
     *
     * @param reasons by stored name; the logs must have existed when the shared log was last opened, so that its checkpoint has them
     */
    public static void markDamaged(Path directory, Map<LogId, String> reasons) throws IOException {
        CheckpointFiles files = new CheckpointFiles(directory);
        Checkpoint stored = files.read((_, _) -> {}).orElseThrow();
        Map<LogId, LogImage> logs = new HashMap<>();
        stored.logs().forEach(log -> logs.put(log.id(), log));
        reasons.forEach((name, how) ->
                logs.put(name, Objects.requireNonNull(logs.get(name)).damaged(how)));
        files.write(new Checkpoint(
                stored.salt(),
                stored.file(),
                stored.nextNumber(),
                stored.movedFiles(),
                stored.isOfStop(),
                List.copyOf(logs.values())));
    }

    @Override
    public void close() {
        engine.close();
    }
}

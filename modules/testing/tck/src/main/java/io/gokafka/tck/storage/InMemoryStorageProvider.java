package io.gokafka.tck.storage;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/**
 * A storage for tests that keeps everything in memory, keyed by directory. Reopening a directory with the same provider restores its
 * contents. Nothing is written to disk.
 */
public final class InMemoryStorageProvider implements StorageProvider {
    private final Map<Path, InMemoryDisk> disks = new ConcurrentHashMap<>();

    /** Creates an empty provider. */
    public InMemoryStorageProvider() {}

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return List.of();
    }

    @Override
    public Storage open(StorageContext context) {
        return new InMemoryStorage(disks.computeIfAbsent(context.directory(), directory -> new InMemoryDisk()));
    }

    /** Copies a directory's durable contents to another, as if the machine crashed now. */
    public void copyDurable(Path from, Path to) {
        copyAfterCrash(from, to, LogBounds::durableIndex);
    }

    /**
     * Copies what may survive a machine crash to another directory.
     *
     * @param lastIndex chooses each log's last surviving index, which is the durable index or a later one
     */
    public void copyAfterCrash(Path from, Path to, ToLongFunction<LogBounds> lastIndex) {
        disks.put(to, disks.getOrDefault(from, new InMemoryDisk()).afterCrash(lastIndex));
    }
}

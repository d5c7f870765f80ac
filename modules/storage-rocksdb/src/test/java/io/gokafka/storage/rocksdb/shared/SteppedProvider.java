package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.EntryFilter;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.common.storage.ForwardingPartitionLog;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The shared log without background threads, so that a seed determines everything. Space is freed after each change that leaves dead bytes.
 * Opening a storage abandons the previous one, as if its process had died.
 */
final class SteppedProvider implements StorageProvider {
    static final Supplier<DirectWrites> NEVER_DIRECT = () -> new DirectWrites(0, () -> false);

    private final StorageProvider real = new RocksStorageProvider();
    private final Map<String, SharedStorage> opened = new HashMap<>();
    private final Consumer<Path> beforeStart;
    private final Supplier<DirectWrites> direct;

    /** @param beforeStart is given the index's directory */
    SteppedProvider(Consumer<Path> beforeStart) {
        this(beforeStart, NEVER_DIRECT);
    }

    SteppedProvider(Consumer<Path> beforeStart, Supplier<DirectWrites> direct) {
        this.beforeStart = beforeStart;
        this.direct = direct;
    }

    /** Writes three of four files with direct I/O, through a cache so small that it wraps and evicts all the time. */
    static DirectWrites mostlyDirect() {

        DirectWrites direct = new DirectWrites(4 * TailBuffer.BLOCK, DirectPolicy.mostly());
        direct.prepare();
        return direct;
    }

    static Settings settings(String fileSize) {
        return new Settings(Map.of(
                RocksSettings.MEMORY.name(), "16MiB",
                RocksSettings.WRITE_BUFFERS.name(), "4MiB",
                RocksSettings.MAX_OPEN_FILES.name(), "32",
                RocksSettings.REWRITE_RATE.name(), "100GiB",
                RocksSettings.FILE_SIZE.name(), fileSize));
    }

    static SharedStorage openStepped(StorageContext context, ReadAhead.Advice advice) {
        return openStepped(context, advice, NEVER_DIRECT);
    }

    static SharedStorage openStepped(StorageContext context, ReadAhead.Advice advice, Supplier<DirectWrites> direct) {
        StorageDirectory directory = new StorageDirectory(context.directory());
        RocksSettings settings = RocksSettings.of(context.settings());
        return new SharedStorage(new Engine.Options(
                directory,
                settings,
                settings.fileSize(),
                context.clock(),
                false,
                direct,
                false,
                advice,
                new SpaceWatch()));
    }

    static void reclaim(SharedStorage storage) {
        try {
            boolean more = true;
            while (more) {
                more = storage.engine().reclaimer().pass();
            }
        } catch (IOException e) {
            throw new StorageException("cannot free space", e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return real.settings();
    }

    @Override
    public Optional<StorageInspection> inspect(StorageContext context) {
        return real.inspect(context);
    }

    void abandonAll() {
        opened.values().forEach(storage -> storage.engine().abandon());
        opened.clear();
    }

    @Override
    public Storage open(StorageContext context) {
        Optional.ofNullable(opened.remove(context.directory().toString()))
                .ifPresent(storage -> storage.engine().abandon());
        beforeStart.accept(new StorageDirectory(context.directory()).index());
        SharedStorage storage = openStepped(context, (_, _) -> {}, direct);
        opened.put(context.directory().toString(), storage);
        return new Reclaiming(storage);
    }

    private record Reclaiming(SharedStorage storage) implements Storage {
        @Override
        public ReplicaStore open(LogId id, LogConfig config) {
            ReplicaStore store = storage.open(id, config);
            return SimpleReplicaStore.withLog(store, new ForwardingPartitionLog(store.log()) {
                @Override
                public Optional<BegunSync> beginSharedSync() {
                    return store.log().beginSharedSync();
                }

                @Override
                public void truncateSuffix(long fromIndex) {
                    super.truncateSuffix(fromIndex);
                    reclaimInTurn();
                }

                @Override
                public void dropPrefix(long firstIndex) {
                    super.dropPrefix(firstIndex);
                    reclaimInTurn();
                }

                @Override
                public void reset(long firstIndex, long startOffset, long previousTerm) {
                    super.reset(firstIndex, startOffset, previousTerm);
                    reclaimInTurn();
                }

                @Override
                public boolean rewrite(long fromIndex, long toIndex, EntryFilter filter) {
                    boolean changed = super.rewrite(fromIndex, toIndex, filter);
                    reclaimInTurn();
                    return changed;
                }
            });
        }

        private void reclaimInTurn() {
            synchronized (storage) {
                reclaim(storage);
            }
        }

        @Override
        public Set<LogId> list() {
            return storage.list();
        }

        @Override
        public void delete(LogId id) {
            storage.delete(id);
            reclaimInTurn();
        }

        @Override
        public Optional<Path> setAside(LogId id) {
            Optional<Path> place = storage.setAside(id);
            reclaimInTurn();
            return place;
        }

        @Override
        public Map<LogId, Path> keptAside() {
            return storage.keptAside();
        }

        @Override
        public void discardAside(LogId id) {
            storage.discardAside(id);
            reclaimInTurn();
        }

        @Override
        public void onFailure(Consumer<StorageException> listener) {
            storage.onFailure(listener);
        }

        @Override
        public boolean canCompact() {
            return storage.canCompact();
        }

        @Override
        public void close() {
            storage.close();
        }
    }
}

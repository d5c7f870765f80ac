package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageFigures;
import io.gokafka.api.storage.StorageScrub;
import io.gokafka.api.storage.support.OpenStores;
import io.gokafka.common.file.PortableFiles;
import io.gokafka.common.file.Shortage;
import io.gokafka.storage.rocksdb.common.KeptLogs;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stores all of a broker's logs in one shared log. A failed write fails them all. If the cause was a lack of disk space, file descriptors
 * or memory, the next open or delete restarts the engine as if after a crash; after a full disk, it also restarts automatically. Logs that
 * were open remain failed until they are closed and reopened.
 *
 * <p>Thread-safe.
 */
public final class SharedStorage implements Storage {
    private static final int FILES_PER_DISK = 128;
    private static final long MIN_FILE_BYTES = 1L << 20;

    private static final Duration RESTART_PAUSE = Duration.ofSeconds(5);

    private final Engine.Options options;
    private final AtomicBoolean isRestartPlanned = new AtomicBoolean();
    private final List<Consumer<StorageException>> listeners = new CopyOnWriteArrayList<>();
    private final OpenStores<ReplicaStore> stores = new OpenStores<>();
    private final ReentrantLock restarting = new ReentrantLock();

    /** Held while a log is quarantined or a quarantined log is discarded. */
    private final Object keeping = new Object();

    private volatile Engine engine;

    /** Set on close, or when a restart finds corruption; prevents further restarts. Guarded by {@link #restarting}. */
    private boolean isOver;

    SharedStorage(Engine.Options options) {
        this.options = options;
        this.engine = Engine.open(options, this::failed);
    }

    /**
     * Opens or creates the storage in a directory.
     *
     * @param writesThrough whether each append reaches the operating system immediately
     * @throws CorruptLogException if corruption could affect any of the logs
     */
    public static Storage open(StorageContext context, RocksSettings settings, boolean writesThrough) {
        return new SharedStorage(options(context, settings, writesThrough, true));
    }

    static Engine.Options options(
            StorageContext context, RocksSettings settings, boolean writesThrough, boolean inBackground) {
        StorageDirectory directory = new StorageDirectory(context.directory());
        int cacheBytes = writesThrough ? 0 : DirectWrites.cacheBytes(context.directory());
        return new Engine.Options(
                directory,
                settings,
                fileBytes(context.directory(), settings),
                context.clock(),
                writesThrough,
                () -> new DirectWrites(cacheBytes, DirectPolicy.create()),
                inBackground,
                new PacedAdvice((file, ranges) -> PageCache.willNeed(file, ranges)),
                new SpaceWatch());
    }

    /** A small disk gets small files. A rewrite needs room for a file's live bytes, and a full disk has only the broker's reserve. */
    private static long fileBytes(Path directory, RocksSettings settings) {
        try {
            long ofDisk = PortableFiles.totalSpace(directory) / FILES_PER_DISK;
            return Math.min(settings.fileSize(), Math.max(MIN_FILE_BYTES, ofDisk));
        } catch (IOException e) {
            throw new StorageException("cannot determine the disk size for " + directory, e);
        }
    }

    private void failed(StorageException why) {
        listeners.forEach(listener -> listener.accept(why));
        if (options.inBackground()
                && Shortage.of(why).equals(Optional.of(Shortage.SPACE))
                && !isRestartPlanned.getAndSet(true)) {
            Thread.ofVirtual().name("storage-restart").start(this::restartToFreeSpace);
        }
    }

    /** Restarts unprompted, because the broker opens no logs while the disk is full and only a running engine deletes dead files. */
    private void restartToFreeSpace() {
        try {
            do {
                Thread.sleep(RESTART_PAUSE);
            } while (!tryRestart());
        } catch (InterruptedException _) {
            // Nothing holds a reference to this thread, so nothing interrupts it.
        }
    }

    private boolean tryRestart() {
        isRestartPlanned.set(false);
        try {
            var _ = working();
            return true;
        } catch (StorageException e) {
            return !Shortage.isCauseOf(e) || isRestartPlanned.getAndSet(true);
        }
    }

    @Override
    public void onFailure(Consumer<StorageException> listener) {
        listeners.add(listener);
    }

    /** For tests. */
    Engine engine() {
        return engine;
    }

    /** Returns the engine, restarting it first if it ran out of a resource. After any other failure, returns the failed engine. */
    private Engine working() {
        restarting.lock();
        try {
            if (!isOver && engine.health().hasShortage()) {
                engine.close();
                engine = Engine.open(options, this::failed); // after a failure here, the next call tries again
            }
            return engine;
        } catch (CorruptLogException e) {
            isOver = true;
            failed(e);
            throw new StorageException("the shared log is damaged, which affects all logs: " + e.getMessage());
        } finally {
            restarting.unlock();
        }
    }

    @Override
    public Set<LogId> list() {
        return KeptLogs.ordinary(engine.list());
    }

    @Override
    public ReplicaStore open(LogId id, LogConfig config) {
        KeptLogs.checkOrdinary(id);
        return stores.open(id, onClose -> working().open(id, config, onClose));
    }

    @Override
    public void delete(LogId id) {
        stores.runWhileClosed(id, () -> {
            working().delete(id);
            discardAside(id);
        });
    }

    @Override
    public Optional<Path> setAside(LogId id) {
        return stores.whileClosed(id, () -> {
            synchronized (keeping) {
                return working().rename(id, KeptLogs.requireNameOf(id))
                        ? Optional.of(options.directory().path())
                        : Optional.empty();
            }
        });
    }

    @Override
    public Map<LogId, Path> keptAside() {
        return KeptLogs.kept(engine.list(), options.directory().path());
    }

    @Override
    public void discardAside(LogId id) {
        synchronized (keeping) {
            KeptLogs.nameOf(id).ifPresent(working()::delete);
        }
    }

    @Override
    public Optional<StorageFigures> figures() {
        return Optional.of(engine.stats());
    }

    @Override
    public boolean sharesFiles() {
        return true;
    }

    @Override
    public long heldBackBytes() {
        return engine.heldBackBytes();
    }

    @Override
    public void watchDisk(BooleanSupplier isFull) {
        options.watch().watchDisk(isFull);
    }

    @Override
    public Optional<StorageScrub> scrub() {
        return Optional.of(engine.scrub());
    }

    @Override
    public boolean canCompact() {
        return true;
    }

    @Override
    public void close() {
        try {
            stores.close();
        } finally {
            restarting.lock();
            try {
                isOver = true;
                engine.close();
            } finally {
                restarting.unlock();
            }
        }
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageFigures;
import io.gokafka.api.storage.StorageScrub;
import io.gokafka.api.storage.support.RollRule;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.file.Shortage;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.storage.rocksdb.common.NativeCalls;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Wires together the components of the storage. An instance lives from startup until a failure or close. Thread-safe. */
final class Engine implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Engine.class.getName());

    /**
     * The engine's configuration.
     *
     * @param fileBytes the size at which the shared log rolls to a new file
     * @param writesThrough see {@link SharedLog.Options}
     * @param direct creates the direct I/O of each start of the engine
     * @param inBackground false in tests and conversions: checkpoints and indexing then run on the caller's thread, space is freed only through
     *     {@link #reclaimer}, and {@code clock} is treated as monotonic
     */
    record Options(
            StorageDirectory directory,
            RocksSettings settings,
            long fileBytes,
            Clock clock,
            boolean writesThrough,
            Supplier<DirectWrites> direct,
            boolean inBackground,
            ReadAhead.Advice advice,
            SpaceWatch watch) {
        /** Milliseconds on a monotonic clock with an arbitrary origin. */
        long steadyMillis() {
            return inBackground ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) : clock.millis();
        }

        ErasurePolicy erasure() {
            return new ErasurePolicy(settings.eraseWithin(), settings.rewriteRate());
        }

        Executor executor(String name) {
            return inBackground ? Worker.threads(name) : Runnable::run;
        }

        ReserveFile reserve() {
            return ReserveFile.in(directory.path(), fileBytes);
        }
    }

    private final Options options;
    private final long salt;
    private final Health health;
    private final Logs logs;
    private final SharedLog shared;
    private final Places places;
    private final Checkpoints checkpoints;
    private final LogWriter writer;
    private final Reclaimer reclaimer;
    private final ReclaimSchedule schedule;
    private final Map<Long, String> withLostFiles = new HashMap<>();

    /** @param first the new, empty file at which the startup checkpoint is taken */
    private Engine(
            Options options,
            Replay.Result replay,
            Health health,
            SharedFiles files,
            OffsetIndex index,
            AppendedFile first) {
        this.options = options;
        this.salt = replay.from().salt();
        this.health = health;
        this.logs = new Logs(replay);
        AtomicReference<Checkpoint> latest = new AtomicReference<>(logs.checkpoint(salt, first.number(), files));
        SharedLog.Options how = new SharedLog.Options(salt, options.fileBytes(), options.writesThrough());
        this.shared = new SharedLog(files.folder(), first, how, options.direct().get(), health, file -> {
            files.add(file);
            latest.set(logs.checkpoint(salt, file, files));
        });
        this.places =
                new Places(replay.chunks(), index, files, shared, new ReadAhead(files.folder(), options.advice()));
        this.checkpoints = new Checkpoints(
                options.directory().checkpoints(),
                latest,
                shared,
                places,
                health,
                options.executor("storage-checkpoint"));
        this.writer = new LogWriter(shared, logs, places.recent(), checkpoints);
        FileRewriter rewriter =
                new FileRewriter(places, logs, writer, salt, options.settings().rewriteRate(), options.watch());
        this.reclaimer = new Reclaimer(shared, rewriter, options);
        index.relieveBy(new DeadFileSweep(places, shared, logs, writer, salt)::step);
        this.schedule = new ReclaimSchedule(reclaimer, places, writer, checkpoints, health, options);
    }

    /**
     * Replays the tail of the shared log, makes it durable, and continues in a new file.
     *
     * @param onFailure called once if a write or fsync fails, which fails all logs
     * @throws CorruptLogException if corruption could affect any of the logs; nothing is modified in that case
     */
    static Engine open(Options options, Consumer<StorageException> onFailure) {
        return NativeCalls.callApart(() -> {
            try {
                return openWithReserve(options, onFailure);
            } catch (IOException e) {
                throw failedOpening(options, e);
            } catch (StorageException e) {
                throw isOfSpace(e) ? failedOpening(options, e) : e;
            }
        });
    }

    private static StorageException failedOpening(Options options, Exception cause) {
        return new StorageException(
                "cannot open the shared log in " + options.directory().path() + ": "
                        + (isOfSpace(cause)
                                ? cause.getMessage()
                                        + "; free up a few megabytes outside the data directory and restart the broker"
                                : FileErrors.explain(cause)),
                cause);
    }

    private static boolean isOfSpace(Exception failure) {
        return Shortage.of(failure).equals(Optional.of(Shortage.SPACE));
    }

    private static Engine openWithReserve(Options options, Consumer<StorageException> onFailure) throws IOException {
        try {
            options.reserve().makeRoom(0);
            return recover(options, new Health(onFailure));
        } catch (IOException | StorageException e) {
            if (isOfSpace(e) && options.reserve().release()) {
                return recover(options, new Health(onFailure));
            }
            throw e;
        }
    }

    private static Engine recover(Options options, Health health) throws IOException {
        StorageDirectory directory = options.directory();
        LogFolder folder = directory.folder();
        Checkpoint stored = directory
                .read((_, how) -> LOG.log(Level.WARNING, "A copy of the checkpoint is damaged: {0}", how))
                .orElse(null);
        Checkpoint checkpoint = stored == null ? directory.create() : stored;
        TailDoubt doubt = new TailDoubt(directory);
        Replay.Result replay;
        do {
            replay = Replay.run(folder, checkpoint);
            Disk.createDirectory(folder.path());
            doubt.examine(replay);
        } while (!TailRepair.run(folder, replay));
        replay = doubt.applyTo(replay);
        Disk.createDirectory(directory.index());

        AppendedFile first = AppendedFile.create(folder, replay.nextFile());
        Engine engine = null;
        try {
            folder.sync();
            SharedFiles files = new SharedFiles(folder, options.settings(), checkpoint);
            OffsetIndex.Options how =
                    new OffsetIndex.Options(directory.index(), options.settings(), checkpoint.salt(), false);
            OffsetIndex index =
                    OffsetIndex.open(how, files, health, options.executor("storage-index"), checkpoint.file());
            engine = new Engine(options, replay, health, files, index, first);
            engine.start(replay);
            return engine;
        } catch (IOException | RuntimeException | Error e) {
            first.close();
            if (engine != null) {
                engine.abandon();
            }
            throw e;
        }
    }

    private void start(Replay.Result replay) throws IOException {
        LogFolder folder = options.directory().folder();
        options.directory().checkpoints().write(logs.checkpoint(salt, replay.nextFile(), places.files()));
        new TailDoubt(options.directory()).checkpointed();
        Checkpoints.index(places, replay.from().file(), replay.nextFile());
        for (int file : folder.frameLists()) {
            if (file != replay.nextFile()) {
                Files.delete(folder.frameList(file));
            }
        }
        places.index().start();
        withLostFiles.putAll(LostFiles.find(places, replay.logs()));
        if (options.inBackground()) {
            schedule.start();
        }
    }

    Health health() {
        return health;
    }

    StorageFigures stats() {
        return options.watch().stats(places.index().unindexedFiles());
    }

    long heldBackBytes() {
        return health.isWorking() ? places.index().missingBytes() : 0;
    }

    StorageScrub scrub() {
        return new SharedScrub(places, logs);
    }

    Set<LogId> list() {
        return logs.ids();
    }

    /** For tests. */
    Reclaimer reclaimer() {
        return reclaimer;
    }

    /** For tests. */
    SharedLog shared() {
        return shared;
    }

    /** For tests. */
    OffsetIndex index() {
        return places.index();
    }

    /** Opens a log, creating it if necessary. No other thread may open or delete the same log concurrently. */
    ReplicaStore open(LogId id, LogConfig config, Runnable onClose) {
        health.check();
        if (logs.find(id).isEmpty()) {
            writer.sync(writer.create(id));
        }
        StoredLog stored = logs.find(id).orElseThrow();
        checkUndamaged(stored.image(), withLostFiles);
        OpenLog log = new OpenLog(stored, writer, health);
        LogReader reader = new LogReader(log::image, places);
        PartitionLog entries = new SharedPartitionLog(
                log,
                reader,
                new RollRule(config, options.clock()),
                places.files().folder());
        return new SimpleReplicaStore(
                entries, new SharedVoteStore(log), new SharedSnapshotStore(log, reader, salt), log::close, onClose);
    }

    /** @param withLostFiles what {@link LostFiles} has found */
    static void checkUndamaged(LogImage log, Map<Long, String> withLostFiles) {
        log.damage()
                .or(() -> Optional.ofNullable(withLostFiles.get(log.number())))
                .ifPresent(how -> {
                    throw new CorruptLogException("log " + log.id() + " is damaged: " + how);
                });
    }

    /** The log must be closed. */
    void delete(LogId id) {
        health.check();
        logs.find(id).ifPresent(log -> writer.sync(writer.delete(log.image())));
    }

    /** Durably renames a closed log, replacing any log named {@code to}. Returns false if the source does not exist. */
    boolean rename(LogId id, LogId to) {
        health.check();
        Optional<StoredLog> log = logs.find(id);
        log.ifPresent(found -> writer.sync(found.exclusively(() -> writer.rename(found, to))));
        return log.isPresent();
    }

    /** Fsyncs and writes a checkpoint, so that the next startup has nothing to replay. Idempotent. */
    @Override
    public void close() {
        var _ = NativeCalls.callApart(() -> {
            schedule.close();
            try {
                if (health.isWorking()) {
                    shared.sync();
                    checkpointLastFile();
                }
                return true;
            } finally {
                abandon();
            }
        });
    }

    private void checkpointLastFile() {
        try {
            shared.roll();
            var _ = checkpoints.finish();
            health.check();
            health.close();
            long end = shared.betweenFrames(shared::end);
            if (end == Place.startOf(checkpoints.doneBelow())) {
                options.directory()
                        .checkpoints()
                        .write(logs.checkpoint(salt, Place.file(end), places.files())
                                .ofStop());
            }
        } catch (IOException | StorageException e) {
            LOG.log(
                    Level.WARNING,
                    "All logs are fsynced, but may have to be replayed at the next startup: {0}",
                    e.getMessage());
        }
    }

    /** Releases everything, and leaves the shared log as a crash would. */
    void abandon() {
        health.close();
        schedule.close();
        var _ = checkpoints.finish();
        places.readAhead().close();
        shared.close();
        places.index().close();
        places.files().close();
    }
}

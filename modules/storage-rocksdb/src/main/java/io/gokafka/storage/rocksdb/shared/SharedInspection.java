package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.SalvageListener;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.VerifyListener;
import io.gokafka.common.file.FileErrors;
import io.gokafka.storage.rocksdb.common.KeptLogs;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Inspects a shared log without modifying its directory. The index is opened in a scratch directory with symlinks to its SST files, so that
 * unindexed files can be indexed there just as they would be at startup.
 *
 * <p>Not thread-safe.
 */
public final class SharedInspection implements StorageInspection {
    private final StorageDirectory directory;
    private final Replay.Result replay;
    private final Map<LogId, LogImage> logs = new HashMap<>();
    private final List<Finding> shared;
    private final Health health = new Health(_ -> {});
    private final Path scratch;
    private final Places places;
    private final Map<Long, String> withLostFiles = new HashMap<>();

    private SharedInspection(
            StorageDirectory directory,
            RocksSettings settings,
            Replay.Result replay,
            List<Finding> shared,
            Path scratch)
            throws IOException {
        this.directory = directory;
        this.replay = replay;
        this.shared = shared;
        this.scratch = scratch;
        replay.logs().forEach(log -> logs.put(log.id(), log));
        SharedFiles files = new SharedFiles(directory.folder(), settings, replay.from());
        OffsetIndex.Options how =
                new OffsetIndex.Options(scratch, settings, replay.from().salt(), true);
        OffsetIndex index = OffsetIndex.open(
                how, files, health, Runnable::run, replay.from().file());
        this.places = new Places(
                replay.chunks(),
                index,
                files,
                LogTail.NONE,
                new ReadAhead(files.folder(), (file, ranges) -> PageCache.willNeed(file, ranges)));
    }

    /**
     * Throws {@link CorruptLogException} whenever {@link SharedStorage#open} would; with {@code salvages}, only if no checkpoint is usable.
     */
    public static StorageInspection open(Path path, RocksSettings settings, boolean salvages) {
        StorageDirectory directory = new StorageDirectory(path);
        try {
            List<Finding> shared = new ArrayList<>();
            Checkpoint checkpoint = directory
                    .read((copy, how) ->
                            shared.add(Finding.damaged(copy, how + "; this copy will be replaced at the next startup")))
                    .orElseThrow(() -> new StorageException("no checkpoint found in " + path
                            + ": no broker has ever completed startup in this directory"));
            return open(
                    directory,
                    settings,
                    salvages
                            ? Replay.salvage(directory.folder(), checkpoint)
                            : Replay.run(directory.folder(), checkpoint),
                    shared);
        } catch (IOException e) {
            throw new StorageException("cannot read the shared log in " + path + ": " + FileErrors.explain(e), e);
        }
    }

    private static SharedInspection open(
            StorageDirectory directory, RocksSettings settings, Replay.Result replay, List<Finding> shared)
            throws IOException {
        Path scratch = ScratchFolder.create(directory.path());
        SharedInspection inspection = null;
        try {
            copyIndex(directory.index(), scratch);
            inspection = new SharedInspection(directory, settings, replay, shared, scratch);
            inspection.withLostFiles.putAll(LostFiles.find(inspection.places, replay.logs()));
            return inspection;
        } catch (IOException | RuntimeException e) {
            if (inspection == null) {
                delete(scratch);
            } else {
                inspection.close();
            }
            throw e;
        }
    }

    /** Symlinks are safe: RocksDB never modifies an existing SST file, and deleting a link leaves its target intact. */
    private static void copyIndex(Path index, Path scratch) throws IOException {
        for (Path file : Disk.list(index)) {
            String name = file.getFileName().toString();
            if (name.endsWith(".sst")) {
                Files.createSymbolicLink(scratch.resolve(name), file.toAbsolutePath());
            } else if (name.equals("CURRENT") || name.startsWith("MANIFEST-")) {
                Files.copy(file, scratch.resolve(name));
            }
        }
    }

    @Override
    public Set<LogId> list() {
        return KeptLogs.ordinary(logs.keySet());
    }

    @Override
    public Map<LogId, Path> keptAside() {
        return KeptLogs.kept(logs.keySet(), directory.path());
    }

    @Override
    public LogInspection open(LogId id) {
        LogImage log = find(id);
        Engine.checkUndamaged(log, withLostFiles);
        for (Coverage coverage = new Coverage(places, log); !coverage.isComplete(); ) {
            if (coverage.advance() == 0) { // else a recovery could choose this replica
                throw new CorruptLogException("log " + id + " is damaged: no file contains entry " + coverage.index());
            }
        }
        return new SharedLogInspection(
                log, new LogReader(() -> log, places), replay.from().salt());
    }

    @Override
    public void salvage(LogId id, SalvageListener listener) {
        new LogSalvage(places, find(id), replay, listener).run();
    }

    @Override
    public void salvageAside(LogId id, SalvageListener listener) {
        LogId name = KeptLogs.requireNameOf(id);
        find(name).damage().ifPresent(listener::gap);
        salvage(name, listener);
    }

    private LogImage find(LogId id) {
        LogImage log = logs.get(id);
        if (log == null) {
            throw new StorageException("log " + id + " does not exist in " + directory.path());
        }
        return log;
    }

    @Override
    public void verify(LogId id, VerifyListener listener) {
        LogImage log = find(id);
        LogReader reader = new LogReader(() -> log, places);
        report(listener, () -> Engine.checkUndamaged(log, withLostFiles));
        new LogVerification(log, reader, directory.folder(), listener).run();
        report(listener, () -> SharedSnapshotStore.load(reader, replay.from().salt(), id));
    }

    private static void report(VerifyListener listener, Runnable check) {
        try {
            check.run();
        } catch (CorruptLogException e) {
            listener.found(Finding.damaged(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void verifyShared(VerifyListener listener) {
        shared.forEach(listener::found);
        var _ = places.index().read(database -> {
            database.verify();
            return true;
        });
        places.index()
                .firstDamage()
                .ifPresent(how -> listener.found(Finding.damaged(
                        directory.index(),
                        "the index is damaged, but no records are lost. Delete this directory to rebuild the index at the next startup: "
                                + how.replace(
                                        scratch.toString(), directory.index().toString()))));
        Path last = directory.folder().file(Place.file(replay.end()));
        if (replay.end() > Place.startOf(replay.from().file())) {
            listener.found(
                    Finding.crash(
                            last,
                            "the broker did not shut down cleanly; the tail of the shared log will be replayed at the next startup"));
        }
    }

    @Override
    public void close() {
        health.close();
        places.readAhead().close();
        places.index().close();
        places.files().close();
        delete(scratch);
    }

    private static void delete(Path scratch) {
        try {
            Disk.empty(scratch);
            Files.deleteIfExists(scratch);
        } catch (IOException e) {
            throw new StorageException("cannot delete " + scratch, e);
        }
    }
}

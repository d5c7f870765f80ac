package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.file.PortableFiles;
import io.gokafka.common.file.Shortage;
import io.gokafka.storage.rocksdb.common.KeptLogs;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import io.gokafka.storage.rocksdb.shared.ImportedLogs;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts a storage directory from the legacy layout to a shared log, in place. It copies all logs, including the quarantined ones,
 * reopens the copy, compares every byte, and then {@linkplain LayoutFiles switches} to it. A conversion that fails or is killed leaves the
 * database in use, and the next one continues with the same copy.
 *
 * <p>A corrupt log stays corrupt: its copy is marked as damaged, so it cannot be opened and its replica cannot vote. The broker then treats
 * it like any other corrupt log, replacing it once another replica leads and leaving it offline if there is none.
 *
 * <p>Single use, and not thread-safe.
 */
public final class LayoutConversion {
    private static final System.Logger LOG = System.getLogger(LayoutConversion.class.getName());

    /** For the checkpoints, the index's own files and the first writes after the switch. */
    private static final long FIXED_OVERHEAD = 4L << 20;

    /** For a log's frame headers, and for padding after its fsyncs. */
    private static final long LOG_OVERHEAD = 16 << 10;

    /** For an entry's row in the index, and for compacting the index. */
    private static final long ENTRY_OVERHEAD = 16;

    /** Added to the reported shortfall, so that a resumed attempt does not fall short by a few partly used blocks. */
    private static final long MARGIN = 1L << 20;

    private final StorageContext context;
    private final RocksSettings settings;
    private final DoubleConsumer progress;
    private final LayoutFiles files;
    private long neededBytes;
    private long doneBytes;

    /** @param progress see {@link StorageProvider#convert} */
    public LayoutConversion(StorageContext context, RocksSettings settings, DoubleConsumer progress) {
        this.context = context;
        this.settings = settings;
        this.progress = progress;
        this.files = new LayoutFiles(context.directory());
    }

    /** Throws {@link CorruptLogException} if a legacy database is corrupt as a whole, and so cannot be converted. Changes nothing. */
    public static void checkConvertible(Path directory, RocksSettings settings) {
        open(directory, settings).close();
    }

    private static LegacyDatabase open(Path directory, RocksSettings settings) {
        OpeningCheck.checkNotMarked(directory);
        return LegacyDatabase.open(directory, settings);
    }

    /** See {@link StorageProvider#convert}. */
    public Map<LogId, String> run() {
        try {
            Map<LogId, String> damaged = files.isLegacy() ? convert() : Map.of();
            if (files.isConverting()) {
                files.cleanUp(() -> progress.accept(1));
            }
            return damaged;
        } catch (IOException e) {
            throw new StorageException("cannot convert " + context.directory() + ": " + FileErrors.explain(e), e);
        }
    }

    private Map<LogId, String> convert() throws IOException {
        OpeningCheck.repairTornWal(context.directory().resolve(LayoutFiles.DATABASE));
        Map<LogId, String> damaged;
        try (LegacyDatabase database = open(context.directory(), settings)) {
            neededBytes = FIXED_OVERHEAD
                    + database.names().stream()
                            .mapToLong(name -> spaceFor(database, name))
                            .sum();
            try {
                damaged = transferOrRestart(database);
            } catch (IOException | StorageException e) {
                if (Shortage.of(e).equals(Optional.of(Shortage.SPACE))) {
                    // The estimate may be too low, or a quota may be exhausted.
                    throw noSpace(Math.max(missingBytes(), FIXED_OVERHEAD), e);
                }
                throw e;
            }
        }
        damaged.keySet().retainAll(KeptLogs.ordinary(damaged.keySet()));
        damaged.replaceAll((_, how) -> how + "; the original database is kept in " + files.kept());
        files.commit(!damaged.isEmpty(), () -> progress.accept(1));
        return damaged;
    }

    /** Corruption of the copy must not reach the caller, who would quarantine the intact original. */
    private Map<LogId, String> transferOrRestart(LegacyDatabase database) throws IOException {
        try {
            return transfer(database);
        } catch (CorruptLogException e) {
            LOG.log(Level.WARNING, "Discarding {0} and copying again: {1}", files.target(), e.getMessage());
            files.discardCopy();
        }
        try {
            return transfer(database);
        } catch (CorruptLogException e) {
            throw new StorageException("cannot convert " + context.directory() + ": " + e.getMessage()
                    + ". The original data is intact; check the disk and try again");
        }
    }

    private Map<LogId, String> transfer(LegacyDatabase database) throws IOException {
        files.prepare(database.sequence());
        long missing = missingBytes();
        if (missing > 0) {
            throw noSpace(missing, null);
        }
        doneBytes = files.copiedBytes();
        StorageContext target = new StorageContext(files.target(), context.settings(), context.clock());
        Map<LogId, String> damaged = new TreeMap<>();
        try (ImportedLogs logs = new ImportedLogs(target, settings)) {
            logs.deleteDamaged(); // marked by an earlier attempt, so they cannot be compared
            forEachLog(database, logs, damaged, (_, transfer) -> transfer.copy());
        }
        doneBytes = neededBytes;
        try (ImportedLogs logs = new ImportedLogs(target, settings)) {
            forEachLog(
                    database,
                    logs,
                    damaged,
                    (name, transfer) -> transfer.compare().ifPresent(how -> damaged.put(name, how)));
        }
        damaged.replaceAll((_, how) -> "the conversion from the legacy layout found it corrupt (" + how + ")");
        ImportedLogs.markDamaged(files.target(), damaged);
        return damaged;
    }

    /** A log whose metadata is corrupt gets an empty copy, to carry its mark. */
    private void forEachLog(
            LegacyDatabase database,
            ImportedLogs logs,
            Map<LogId, String> damaged,
            BiConsumer<LogId, LogTransfer> action) {
        for (LogId name : database.names()) {
            advance(0);
            try (ReplicaStore store = logs.open(name, LogTransfer.SAME_SEGMENT)) {
                LegacyLog log;
                try {
                    log = database.log(name);
                } catch (CorruptLogException e) {
                    damaged.put(name, String.valueOf(e.getMessage()));
                    continue;
                }
                action.accept(name, new LogTransfer(log, store, this::advance));
            }
        }
    }

    /** Copying and comparing each count as half. */
    private void advance(long bytes) {
        doneBytes += bytes;
        progress.accept(Math.min(1, doneBytes / (2.0 * neededBytes)));
    }

    private static long spaceFor(LegacyDatabase database, LogId name) {
        try {
            LegacyLog log = database.log(name);
            long bytes = log.segments().stream()
                    .mapToLong(stored -> stored.segment().sizeInBytes())
                    .sum();
            // A hole takes many indexes, but is a single batch.
            long entries = Math.min(log.bounds().lastIndex() - log.firstIndex() + 1, bytes / RecordBatch.HEADER_SIZE);
            return LOG_OVERHEAD
                    + bytes
                    + entries * ENTRY_OVERHEAD
                    + log.snapshot().map(snapshot -> snapshot.state().length).orElse(0);
        } catch (CorruptLogException _) {
            return LOG_OVERHEAD;
        }
    }

    private long missingBytes() throws IOException {
        return neededBytes - files.copiedBytes() - PortableFiles.usableSpace(context.directory());
    }

    private StorageException noSpace(long missing, @Nullable Exception cause) {
        return new StorageException(
                "not enough disk space to convert " + context.directory() + " from the legacy RocksDB layout: about "
                        + (missing + MARGIN)
                        + " more bytes are needed. No data was lost. Free up that much space or enlarge the disk, then try"
                        + " again; the conversion resumes where it stopped",
                cause);
    }
}

package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.SalvageListener;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.VerifyListener;
import io.gokafka.storage.rocksdb.common.KeptLogs;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Inspects a directory with the legacy layout. Not thread-safe. */
public final class LegacyInspection implements StorageInspection {
    private final Path directory;
    private final LegacyDatabase database;

    /** Throws {@link CorruptLogException} if corruption could affect any of the logs. */
    public LegacyInspection(Path directory, RocksSettings settings) {
        this.directory = directory;
        this.database = LegacyDatabase.open(directory, settings);
    }

    @Override
    public Set<LogId> list() {
        return KeptLogs.ordinary(database.names());
    }

    @Override
    public Map<LogId, Path> keptAside() {
        return KeptLogs.kept(database.names(), directory);
    }

    @Override
    public LogInspection open(LogId id) {
        LegacyLog log = database.log(id);
        var _ = log.bounds(); // throws if the end of the log is corrupt
        return log;
    }

    @Override
    public void salvage(LogId id, SalvageListener listener) {
        database.log(id).scan(listener);
    }

    @Override
    public void salvageAside(LogId id, SalvageListener listener) {
        salvage(KeptLogs.requireNameOf(id), listener);
    }

    @Override
    public void verify(LogId id, VerifyListener listener) {
        check(listener, () -> {
            LegacyLog log = database.log(id);
            log.scan(new SalvageListener() {
                @Override
                public boolean entry(OptionalLong index, RecordBatch batch) {
                    listener.checked(batch.sizeInBytes());
                    return true;
                }

                @Override
                public void gap(String why) {
                    listener.found(Finding.damaged(why));
                }
            });
            check(listener, log::vote);
            check(listener, log::snapshot);
        });
    }

    @Override
    public void verifyShared(VerifyListener listener) {
        check(listener, () -> OpeningCheck.checkNotMarked(directory));
        check(listener, database::verifyTables);
    }

    private static void check(VerifyListener listener, Runnable check) {
        try {
            check.run();
        } catch (CorruptLogException e) {
            listener.found(Finding.damaged(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public void close() {
        database.close();
    }
}

package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.support.OpenStores;
import io.gokafka.common.storage.SimpleReplicaStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Manages the logs in one storage directory. */
final class FileStorage implements Storage {
    private final LogDirectories directories;
    private final LogContext.Shared shared;
    private final OpenStores<ReplicaStore> stores = new OpenStores<>();

    FileStorage(LogDirectories directories, LogContext.Shared shared) {
        this.directories = directories;
        this.shared = shared;
    }

    /** The number of segment files currently open. */
    int openFiles() {
        return shared.files().openFiles();
    }

    @Override
    public Set<LogId> list() {
        try {
            return directories.list();
        } catch (IOException e) {
            throw new StorageException("cannot list the logs", e);
        }
    }

    @Override
    public ReplicaStore open(LogId id, LogConfig config) {
        return stores.open(id, onClose -> {
            try {
                if (shared.journal().files().owe(id)) {
                    var _ = JournalReplay.run(directories, shared, id::equals);
                }
                shared.journal().files().forget(id);
                LogContext context = new LogContext(id, directories.of(id), config, shared);
                boolean isNew = !directories.exists(id);
                FilePartitionLog log = isNew
                        ? FilePartitionLog.openNew(context, directories.create(id, shared.bulk()))
                        : FilePartitionLog.open(context);
                return storeOf(context, log, isNew, onClose);
            } catch (IOException e) {
                throw new StorageException("cannot open log " + id, e);
            }
        });
    }

    private static ReplicaStore storeOf(LogContext context, FilePartitionLog log, boolean isNew, Runnable onClose) {
        return new SimpleReplicaStore(
                log,
                log.votes(),
                new FileSnapshotStore(context.directory(), context.notes(), isNew),
                log::close,
                onClose);
    }

    @Override
    public void delete(LogId id) {
        stores.runWhileClosed(id, () -> {
            try {
                directories.delete(id);
                forget(id);
            } catch (IOException e) {
                throw new StorageException("cannot delete log " + id, e);
            }
        });
    }

    private void forget(LogId id) throws IOException {
        shared.journal().files().forget(id);
        shared.unsynced().remove(id);
    }

    @Override
    public Optional<Path> setAside(LogId id) {
        return stores.whileClosed(id, () -> {
            try {
                Optional<Path> aside =
                        directories.exists(id) ? Optional.of(directories.setAside(id)) : Optional.empty();
                forget(id);
                return aside;
            } catch (IOException e) {
                throw new StorageException("cannot quarantine log " + id, e);
            }
        });
    }

    @Override
    public Map<LogId, Path> keptAside() {
        try {
            return directories.keptAside();
        } catch (IOException e) {
            throw new StorageException("cannot list the quarantined logs", e);
        }
    }

    @Override
    public void discardAside(LogId id) {
        try {
            directories.discardAside(id);
        } catch (IOException e) {
            throw new StorageException("cannot delete the quarantined data of log " + id, e);
        }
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
            shared.bulk().close();
            shared.journal().files().close();
            shared.unsynced().close();
        }
    }
}

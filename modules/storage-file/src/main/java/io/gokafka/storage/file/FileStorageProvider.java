package io.gokafka.storage.file;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** Provides the {@code file} storage, which keeps segment files in the broker's data directory. */
public final class FileStorageProvider implements StorageProvider {
    private final JournalUse journal;
    private final BulkUse bulk;

    /** Called by the service loader. */
    public FileStorageProvider() {
        this(JournalUse.WHEN_SHARED);
    }

    /** Overrides the journal policy. */
    FileStorageProvider(JournalUse journal) {
        this(journal, BulkUse.WHEN_SHARED);
    }

    /** Overrides the journal policy and the policy for syncing the entire file system. */
    FileStorageProvider(JournalUse journal, BulkUse bulk) {
        this.journal = journal;
        this.bulk = bulk;
    }

    @Override
    public String name() {
        return "file";
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return FileSettings.keys();
    }

    @Override
    public Storage open(StorageContext context) {
        FileSettings settings = FileSettings.of(context.settings());
        if (!Files.isDirectory(context.directory()) || !Files.isWritable(context.directory())) {
            throw new StorageException("the storage path " + context.directory() + " is not a writable directory");
        }
        LogDirectories directories = new LogDirectories(context.directory());
        LogContext.Shared shared;
        try {
            directories.removeLeftovers();
            shared = LogContext.Shared.of(
                    settings, context.directory(), journal, bulk, UnsyncedLogs.open(directories), context.clock());
        } catch (IOException e) {
            throw new StorageException("cannot clean up the storage directory " + context.directory(), e);
        }
        try {
            JournalReplay.Result replay = JournalReplay.run(directories, shared, _ -> true);
            DoubtfulTails.ofJournal(directories, replay.doubtfulTails());
            JournalFiles.delete(context.directory());
            if (replay.isCorrupt()) {
                // Otherwise a power loss could restore the corrupt journal and cost the logs their new votes.
                DiskFiles.syncDirectory(context.directory());
            }
        } catch (IOException | StorageException e) {
            shared.bulk().close();
            throw new StorageException(
                    "cannot replay the journal in " + context.directory() + " into the logs: " + FileErrors.explain(e),
                    e);
        }
        DoubtfulTails.expireCopies(context.directory());
        return new FileStorage(directories, shared);
    }

    @Override
    public Optional<StorageInspection> inspect(StorageContext context) {
        if (!Files.isDirectory(context.directory())) {
            throw new StorageException("storage directory " + context.directory() + " does not exist");
        }
        return Optional.of(new FileInspection(context.directory(), FileSettings.of(context.settings())));
    }
}

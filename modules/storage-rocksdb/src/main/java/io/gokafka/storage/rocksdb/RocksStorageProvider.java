package io.gokafka.storage.rocksdb;

import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.storage.rocksdb.common.NativeLibrary;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import io.gokafka.storage.rocksdb.legacy.LayoutConversion;
import io.gokafka.storage.rocksdb.legacy.LayoutFiles;
import io.gokafka.storage.rocksdb.legacy.LegacyInspection;
import io.gokafka.storage.rocksdb.shared.SharedInspection;
import io.gokafka.storage.rocksdb.shared.SharedStorage;
import io.gokafka.storage.rocksdb.shared.StorageDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/**
 * The {@code rocksdb} storage engine: all partitions append to shared files, which RocksDB indexes. A directory with the
 * legacy layout, in which the logs themselves are inside RocksDB, can only be inspected and converted.
 *
 * <p><b>Durability and failure.</b> Opening makes whatever survived a crash durable. Corruption that could affect any of the logs is
 * reported as a {@link CorruptLogException}.
 */
public final class RocksStorageProvider implements StorageProvider {
    /** Required by the service loader. */
    public RocksStorageProvider() {}

    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return RocksSettings.keys();
    }

    @Override
    public void checkPlatform() {
        NativeLibrary.load();
    }

    @Override
    public boolean recognises(Path directory) {
        return isLegacy(directory) || hasSharedLog(directory);
    }

    @Override
    public Storage open(StorageContext context) {
        return open(context, new StorageUse(false));
    }

    @Override
    public Storage open(StorageContext context, StorageUse use) {
        RocksSettings settings = RocksSettings.of(context.settings());
        if (!Files.isDirectory(context.directory()) || !Files.isWritable(context.directory())) {
            throw new StorageException("the storage path " + context.directory() + " is not a writable directory");
        }
        if (isLegacy(context.directory())) {
            LayoutConversion.checkConvertible(context.directory(), settings);
        }
        if (needsConversion(context)) {
            throw new StorageException(
                    context.directory() + " has the legacy RocksDB layout, or is still being converted from it:"
                            + " run 'gokafka storage convert --to rocksdb' on its data directory first");
        }
        return SharedStorage.open(context, settings, !use.syncsAppends());
    }

    @Override
    public boolean needsConversion(StorageContext context) {
        return isLegacy(context.directory()) || new LayoutFiles(context.directory()).isConverting();
    }

    @Override
    public Map<LogId, String> convert(StorageContext context, DoubleConsumer progress) {
        return new LayoutConversion(context, RocksSettings.of(context.settings()), progress).run();
    }

    @Override
    public Optional<StorageInspection> inspect(StorageContext context) {
        return inspect(context, false);
    }

    @Override
    public Optional<StorageInspection> inspectToSalvage(StorageContext context) {
        return inspect(context, true);
    }

    private static Optional<StorageInspection> inspect(StorageContext context, boolean salvages) {
        if (!Files.isDirectory(context.directory())) {
            throw new StorageException("storage directory " + context.directory() + " does not exist");
        }
        RocksSettings settings = RocksSettings.of(context.settings());
        if (isLegacy(context.directory())) {
            return Optional.of(new LegacyInspection(context.directory(), settings));
        }
        if (!hasSharedLog(context.directory())) {
            throw new StorageException("no logs found in " + context.directory());
        }
        return Optional.of(SharedInspection.open(context.directory(), settings, salvages));
    }

    private static boolean isLegacy(Path directory) {
        try {
            return new LayoutFiles(directory).isLegacy();
        } catch (IOException e) {
            throw new StorageException("cannot read the storage directory " + directory, e);
        }
    }

    private static boolean hasSharedLog(Path directory) {
        try {
            return new StorageDirectory(directory).hasSharedLog();
        } catch (IOException e) {
            throw new StorageException("cannot read the storage directory " + directory, e);
        }
    }
}

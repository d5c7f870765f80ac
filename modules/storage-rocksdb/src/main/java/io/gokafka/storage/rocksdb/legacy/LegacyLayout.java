package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Opens a database of whole logs. For one thread at a time. */
public final class LegacyLayout {
    private LegacyLayout() {}

    /** Whether a directory has such a database, or the remains of one. */
    public static boolean isIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> switch (file.getFileName().toString()) {
                case "db" -> !Files.isRegularFile(file);
                case "synced", "damaged" -> true;
                default -> false;
            });
        }
    }

    /** See {@link StorageProvider#open(StorageContext)}. */
    public static Storage open(StorageContext context, RocksSettings settings) {
        return RocksStorage.open(context.directory(), settings, context.clock(), Database::wal);
    }

    /** See {@link StorageProvider#inspect}. */
    public static StorageInspection inspect(StorageContext context, RocksSettings settings) {
        return RocksInspection.open(context.directory(), settings, context.clock());
    }
}

package io.gokafka.broker.offline;

import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.broker.state.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The feature level by the metadata of a stopped broker. A tool writes new files for that level, so that a held upgrade can still be rolled back. */
public final class StoredLevel {
    private StoredLevel() {}

    /** Changes nothing. The lowest level when the storage is empty, its metadata is damaged, or the storage cannot be inspected. */
    public static int read(StorageProvider provider, StorageContext context) throws IOException {
        try (Stream<Path> files = Files.list(context.directory())) {
            if (files.findAny().isEmpty()) {
                return FeatureLevel.BASE.number();
            }
        }
        try (StorageInspection storage = provider.inspect(context).orElse(null)) {
            return storage == null ? FeatureLevel.BASE.number() : of(storage);
        }
    }

    /** As {@link #read}, of an open inspection. */
    public static int of(StorageInspection storage) {
        return StoredMetadata.read(storage).state().level().number();
    }
}

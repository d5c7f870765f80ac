package io.gokafka.broker.offline;

import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.broker.state.FeatureLevel;

/** The feature level by the metadata of a stopped broker. A tool writes new files for that level, so that a held upgrade can still be rolled back. */
public final class StoredLevel {
    private StoredLevel() {}

    /** Changes nothing. The lowest level when the metadata is damaged, or the storage cannot be inspected. */
    public static int read(StorageProvider provider, StorageContext context) {
        try (StorageInspection storage = provider.inspect(context).orElse(null)) {
            return storage == null ? FeatureLevel.BASE.number() : of(storage);
        }
    }

    /** As {@link #read}, of an open inspection. */
    public static int of(StorageInspection storage) {
        return StoredMetadata.read(storage).state().level().number();
    }
}

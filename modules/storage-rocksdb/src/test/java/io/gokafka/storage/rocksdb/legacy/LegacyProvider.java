package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import java.util.List;
import java.util.Optional;

/** The provider as a broker below feature level 13 uses it. */
public final class LegacyProvider implements StorageProvider {
    private final StorageProvider provider = new RocksStorageProvider();

    /** For the process that the contract kills. */
    public LegacyProvider() {}

    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return provider.settings();
    }

    @Override
    public Storage open(StorageContext context) {
        return provider.open(context, new StorageUse(() -> 11, true));
    }

    @Override
    public Optional<StorageInspection> inspect(StorageContext context) {
        return provider.inspect(context);
    }
}

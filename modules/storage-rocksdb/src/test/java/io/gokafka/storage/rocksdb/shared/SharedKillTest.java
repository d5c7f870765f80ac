package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import io.gokafka.tck.storage.KillContract;
import org.junit.jupiter.api.Tag;

/** Repeatedly kills a process that writes small files while its background threads write checkpoints and the index. */
@Tag("repeated")
class SharedKillTest extends KillContract {
    @Override
    protected StorageProvider provider() {
        return new RocksStorageProvider();
    }

    @Override
    protected Settings settings() {
        return SteppedProvider.settings("8KiB");
    }
}

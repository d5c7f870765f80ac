package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.StorageProvider;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import io.gokafka.tck.storage.StorageContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The contract with a broker's default settings, so nearly all entries are in the last file. */
@Tag("ci")
@Tag("repeated")
class SharedStorageTest extends StorageContract {
    @Override
    protected StorageProvider provider() {
        return new RocksStorageProvider();
    }

    @Override
    protected void copyAsAfterCrash(Path from, Path to) throws IOException {
        Indexes.copyStorage(from, to);
    }
}

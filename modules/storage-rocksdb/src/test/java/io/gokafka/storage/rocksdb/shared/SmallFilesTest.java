package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.StorageContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The contract with files of a few entries: nearly all entries are found by RocksDB, and many entries are moved. */
@Tag("repeated")
class SmallFilesTest extends StorageContract {
    @Override
    protected StorageProvider provider() {
        return new SteppedProvider(_ -> {});
    }

    @Override
    protected Settings settings() {
        return SteppedProvider.settings("4KiB");
    }

    @Override
    protected void copyAsAfterCrash(Path from, Path to) throws IOException {
        Indexes.copyStorage(from, to);
    }
}

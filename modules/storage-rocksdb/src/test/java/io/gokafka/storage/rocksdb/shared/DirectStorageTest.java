package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The contract with real direct I/O, where the temporary directory allows it. Readers find entries in the cache, in files, and in both. */
@Tag("repeated")
@EnabledOnOs(OS.LINUX)
class DirectStorageTest extends SmallFilesTest {
    @Override
    protected StorageProvider provider() {
        return new SteppedProvider(_ -> {}, SteppedProvider::mostlyDirect);
    }

    @Override
    protected Settings settings() {
        return SteppedProvider.settings("24KiB");
    }
}

package io.gokafka.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStorageProviderTest {
    private static final LogId LOG = new LogId("log");

    private final StorageProvider provider = new RocksStorageProvider();

    @TempDir
    Path directory;

    private StorageContext context() {
        return new StorageContext(directory, Settings.defaults(), Clock.systemUTC());
    }

    @Test
    void withoutSyncsAnAppendReachesTheFileAtOnce() throws IOException {
        try (Storage storage = provider.open(context(), new StorageUse(false))) {
            storage.open(LOG, LogConfig.DEFAULT).log().append(1, List.of(Batches.of(1, "not synced")));
            assertTrue(Files.readString(directory.resolve("log/0000000001.log"), StandardCharsets.ISO_8859_1)
                    .contains("not synced"));
        }
    }
}

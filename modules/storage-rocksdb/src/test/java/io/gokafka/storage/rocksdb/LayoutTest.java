package io.gokafka.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import io.gokafka.storage.rocksdb.legacy.LegacyLayout;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LayoutTest {
    private static final LogId LOG = new LogId("log");

    private final StorageProvider provider = new RocksStorageProvider();

    @TempDir
    Path directory;

    private StorageContext context() {
        return new StorageContext(directory, Settings.defaults(), Clock.systemUTC());
    }

    private long appendAt(int level) {
        try (Storage storage = provider.open(context(), new StorageUse(() -> level, true))) {
            PartitionLog log = storage.open(LOG, LogConfig.DEFAULT).log();
            return log.append(log.bounds().lastIndex() + 1, List.of(Batches.of(1, "a")))
                    .lastIndex();
        }
    }

    @Test
    void aDatabaseIsCreatedBelowLevel13AndIsReadInPlaceAtAnyLevel() throws IOException {
        assertEquals(1, appendAt(12));
        assertEquals(2, appendAt(13));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(
                    List.of("db", "synced"),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
        assertFalse(provider.needsConversion(context(), 12));
        assertTrue(provider.needsConversion(context(), 13));
    }

    @Test
    void aSharedLogStaysOneAndIsRefusedByTheCodeOfEarlierVersions() {
        assertEquals(1, appendAt(13));
        assertFalse(provider.needsConversion(context(), 13));
        assertTrue(provider.needsConversion(context(), 11));
        StorageException refused = assertThrows(
                StorageException.class, () -> LegacyLayout.open(context(), RocksSettings.of(Settings.defaults())));
        assertFalse(refused instanceof CorruptLogException, "damage would be set aside");
        assertEquals(2, appendAt(11));
    }

    @Test
    void aDirectoryWithBothLayoutsIsRefused() throws IOException {
        assertEquals(1, appendAt(12));
        Files.createDirectory(directory.resolve("log"));
        assertThrows(StorageException.class, () -> appendAt(13));
    }

    @Test
    void withoutSyncsAnAppendReachesTheFileAtOnce() throws IOException {
        try (Storage storage = provider.open(context(), new StorageUse(() -> 13, false))) {
            storage.open(LOG, LogConfig.DEFAULT).log().append(1, List.of(Batches.of(1, "not synced")));
            assertTrue(Files.readString(directory.resolve("log/0000000001.log"), StandardCharsets.ISO_8859_1)
                    .contains("not synced"));
        }
    }
}

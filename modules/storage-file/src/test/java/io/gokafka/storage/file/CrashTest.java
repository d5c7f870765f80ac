package io.gokafka.storage.file;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.PowerLossContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Uses tiny segments and indexes and no journal, so every sync goes to the log's own files. */
@Tag("long")
class CrashTest extends PowerLossContract {
    @Override
    protected StorageProvider provider() {
        return new FileStorageProvider();
    }

    @Override
    protected Settings settings() {
        return new Settings(Map.of(FileSettings.INDEX_INTERVAL.name(), "128", FileSettings.JOURNAL.name(), "0"));
    }
}

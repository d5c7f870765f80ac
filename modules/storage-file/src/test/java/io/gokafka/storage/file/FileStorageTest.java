package io.gokafka.storage.file;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.StorageContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The contract with an index entry about every second batch, few open files, and a journal that is constantly full. */
@Tag("repeated")
class FileStorageTest extends StorageContract {
    @Override
    protected StorageProvider provider() {
        return new FileStorageProvider(new JournalUse(1, JournalUse.WHEN_SHARED.settling()));
    }

    @Override
    protected Settings settings() {
        return new Settings(Map.of(
                FileSettings.INDEX_INTERVAL.name(), "128",
                FileSettings.MAX_OPEN_FILES.name(), "16",
                FileSettings.JOURNAL.name(), "64KiB"));
    }
}

package io.gokafka.storage.file;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.PowerLossContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/**
 * Like {@link CrashTest}, with journal files that hold three syncs each, so their contents are constantly lost, checkpointed and
 * overwritten.
 */
@Tag("ci")
class JournalCrashTest extends PowerLossContract {
    @Override
    protected StorageProvider provider() {
        return new FileStorageProvider(JournalUse.ALWAYS);
    }

    @Override
    protected Settings settings() {
        return new Settings(Map.of(FileSettings.INDEX_INTERVAL.name(), "128", FileSettings.JOURNAL.name(), "24KiB"));
    }
}

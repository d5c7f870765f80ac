package io.gokafka.storage.file;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.PowerLossContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** As {@link CrashTest}, with a journal of which each file takes three syncs: what is in it is lost, settled and written over all the time. */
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

package io.gokafka.storage.file;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.PowerLossContract;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Like {@link JournalCrashTest}, but new logs, first votes and journal replays are made durable by syncing the whole file system. */
@Tag("long")
class BulkCrashTest extends PowerLossContract {
    private volatile boolean isStarting;

    @Override
    protected StorageProvider provider() {
        StorageProvider files = new FileStorageProvider(JournalUse.ALWAYS, new BulkUse(1, EachFile::new));
        return new StorageProvider() {
            @Override
            public String name() {
                return files.name();
            }

            @Override
            public List<ConfigKey<?>> settings() {
                return files.settings();
            }

            @Override
            public Storage open(StorageContext context) {
                isStarting = true;
                try {
                    return files.open(context);
                } finally {
                    isStarting = false;
                }
            }
        };
    }

    @Override
    protected Settings settings() {
        return new Settings(Map.of(FileSettings.JOURNAL.name(), "24KiB"));
    }

    /** Disabled by omitting {@code @Test}, because compaction uses no bulk sync. */
    @Override
    public void noStepOfACompactionIsOneToBeKilledAt() {}

    /**
     * Replaces {@code syncfs}, which the faulty disk lacks. It syncs segments only while no log is open, because the faulty disk reports a
     * failed sync only once, whereas Linux would also report it to the segment's own fsync.
     */
    private final class EachFile implements FileSystemSync {
        private final Path root;

        EachFile(Path root) {
            this.root = root;
        }

        @Override
        public boolean isQuick() {
            return true;
        }

        @Override
        public void sync() throws IOException {
            sync(root);
        }

        private void sync(Path path) throws IOException {
            if (Files.isDirectory(path)) {
                DiskFiles.syncDirectory(path);
                for (Path inside : DiskFiles.list(path)) {
                    sync(inside);
                }
            } else if (path.getFileName().toString().matches(isStarting ? ".*\\.log|vote" : "(vote|manifest).*")) {
                try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            }
        }
    }
}

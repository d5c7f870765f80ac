package io.gokafka.storage.file;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.PowerLossContract;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** As {@link CrashTest}, with each new log and each first vote made durable by a sync of the whole file system. */
class BulkCrashTest extends PowerLossContract {
    @Override
    protected StorageProvider provider() {
        return new FileStorageProvider(JournalUse.WHEN_SHARED, new BulkUse(1, SmallFiles::new));
    }

    @Override
    protected Settings settings() {
        return new Settings(Map.of(FileSettings.JOURNAL.name(), "0"));
    }

    /**
     * Stands for {@code syncfs}, which a faulty disk lacks. It syncs names, votes and manifests only: the faulty disk tells a failed sync
     * once, and Linux would tell a segment's own sync as well.
     */
    private record SmallFiles(Path root) implements FileSystemSync {
        @Override
        public boolean isQuick() {
            return true;
        }

        @Override
        public void sync() throws IOException {
            sync(root);
        }

        private static void sync(Path path) throws IOException {
            if (Files.isDirectory(path)) {
                DiskFiles.syncDirectory(path);
                for (Path inside : DiskFiles.list(path)) {
                    sync(inside);
                }
            } else if (path.getFileName().toString().matches("(vote|manifest).*")) {
                try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            }
        }
    }
}

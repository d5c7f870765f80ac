package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.faultydisk.Killer;
import io.gokafka.faultydisk.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Event orders that the power-loss contract's random runs rarely produce. */
class DurableStepsTest {
    private final StorageProvider provider = new BulkCrashTest().provider();

    @TempDir
    private Path root;

    @Test
    void whatAStartWritesBackIsDurableBeforeTheJournalIsGone() throws IOException {
        losePowerAfter(DurableStepsTest::writeTwoRecords);

        losePowerAfter(_ -> {}, true);

        losePowerAfter(storage -> assertEquals(
                List.of("0", "1"),
                LogFiles.values(storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT).log())));
    }

    @Test
    void aDeletedLogDoesNotComeBack() throws IOException {
        losePowerAfter(DurableStepsTest::writeTwoRecords);

        losePowerAfter(storage -> storage.delete(LogFiles.LOG));

        losePowerAfter(storage -> assertEquals(Set.of(), storage.list()));
    }

    private static void writeTwoRecords(Storage storage) {
        ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
        LogFiles.fill(store, 1, 2);
        store.log().sync();
    }

    private void losePowerAfter(Consumer<Storage> work) throws IOException {
        losePowerAfter(work, false);
    }

    /** All that was not synced is lost. With {@code namesSurvive}, the storage's directory has reached the disk by chance. */
    private void losePowerAfter(Consumer<Storage> work, boolean namesSurvive) throws IOException {
        Path unsynced = root.resolve("unsynced");
        Killer killer = new Killer(Integer.MAX_VALUE);
        FaultyDisk.Options options =
                FaultyDisk.Options.NONE.withJournal(unsynced).withoutSyncs().withSteps(killer);
        try (FaultyDisk disk = FaultyDisk.open(Files.createDirectories(root.resolve("data")), options)) {
            Settings settings = new Settings(Map.of(FileSettings.JOURNAL.name(), "1MiB"));
            work.accept(provider.open(new StorageContext(disk.root(), settings, Clock.systemUTC())));
            if (namesSurvive) {
                DiskFiles.syncDirectory(disk.root());
            }
            killer.kill();
        }
        PowerLoss.loseAll(unsynced);
    }
}

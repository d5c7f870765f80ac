package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.storage.PartitionLog;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full disk can still be read. */
class FullDiskTest {
    @TempDir
    Path folder;

    @Test
    void aSegmentIsReadThoughItsIndexFileCannotBeMadeAgain() throws IOException {
        AtomicReference<Faults> faults = new AtomicReference<>(Faults.NONE);
        try (FaultyDisk disk = FaultyDisk.open(folder, FaultyDisk.Options.NONE.withFaults(faults::get))) {
            LogFiles files = new LogFiles(disk.root());
            try (FileStorage storage = files.open()) {
                LogFiles.fill(storage.open(LogFiles.LOG, LogFiles.SMALL_SEGMENTS), 1, 30);
            }
            Path index = files.indexes().getFirst();
            Files.delete(index);
            try (FileStorage storage = files.open()) { // nothing is in memory
                PartitionLog log =
                        storage.open(LogFiles.LOG, LogFiles.SMALL_SEGMENTS).log();
                faults.set(Faults.whenFull());
                assertEquals(2, log.entryAtIndex(2).orElseThrow().index());
                assertFalse(Files.exists(index));
                faults.set(Faults.NONE);
            }
        }
    }
}

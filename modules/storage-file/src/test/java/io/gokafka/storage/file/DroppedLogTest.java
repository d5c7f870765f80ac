package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log whose entries were all dropped. */
class DroppedLogTest {
    @TempDir
    private Path root;

    /** Otherwise its next compaction would start from scratch. */
    @Test
    void itStillKnowsHowFarItWasCompacted() {
        LogFiles files = new LogFiles(root);
        try (FileStorage storage = files.open()) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.SMALL_SEGMENTS);
            PartitionLog log = store.log();
            LogFiles.fill(store, 1, 30);
            log.noteCompacted(17);
            log.dropPrefix(31);
            assertTrue(log.bounds().isEmpty());
            assertEquals(17, log.compactedIndex());
        }
        try (FileStorage again = files.open()) {
            assertEquals(
                    17, again.open(LogFiles.LOG, LogFiles.SMALL_SEGMENTS).log().compactedIndex());
        }
    }
}

package io.gokafka.faultydisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.Vote;
import io.gokafka.storage.file.FileStorageProvider;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.MemoryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What thousands of logs cost a start: syncs, above all. */
class ManyLogsTest {
    private static final int LOGS = 20;

    /** These tests are about the syncs of a log's own files. */
    private static final Settings NO_JOURNAL = new Settings(Map.of("storage.file.journal", "0"));

    @TempDir(factory = MemoryFolders.class)
    Path data;

    private final AtomicInteger syncs = new AtomicInteger();

    /** Never closed, as processes that are killed close nothing. */
    private Storage open() throws IOException {
        FaultyDisk disk = FaultyDisk.open(data, new UnsyncedDisk(syncs::incrementAndGet), FaultyDisk.Options.NONE);
        return new FileStorageProvider().open(new StorageContext(disk.root(), NO_JOURNAL, Clock.systemUTC()));
    }

    /** How many syncs a start with all logs takes. */
    private int syncsOfAStart() throws IOException {
        syncs.set(0);
        Storage storage = open();
        for (int i = 0; i < LOGS; i++) {
            ReplicaStore store = storage.open(new LogId("topic-" + i), LogConfig.DEFAULT);
            assertEquals(7, store.votes().load().term());
            assertEquals(i % 2, store.log().bounds().lastIndex());
        }
        return syncs.get();
    }

    private void fillAndKill() throws IOException {
        Storage killed = open();
        for (int i = 0; i < LOGS; i++) {
            ReplicaStore store = killed.open(new LogId("topic-" + i), LogConfig.DEFAULT);
            store.votes().store(new Vote(7, Optional.of(new BrokerId("n1"))));
            if (i % 2 == 1) {
                store.log().append(1, List.of(Batches.of(7, "a")));
                store.log().sync();
            }
        }
    }

    @Test
    void aStartAfterAKillSyncsNothingThatIsKnownToBeDurable() throws IOException {
        fillAndKill();
        int few = syncsOfAStart();
        assertTrue(few <= 2, "syncs: " + few);
        Files.delete(data.resolve("unsynced~new")); // as an earlier version does, which notes nothing
        int all = syncsOfAStart();
        assertTrue(all >= 2 * LOGS, "syncs: " + all);
        assertTrue(syncsOfAStart() <= 2);
    }

    @Test
    void aCopyOfTheFolderIsSynced() throws IOException {
        fillAndKill();
        Path note = data.resolve("unsynced~new");
        Path copy = Files.copy(note, data.resolve("copy"));
        Files.delete(note);
        Files.move(copy, note);
        assertTrue(syncsOfAStart() >= 2 * LOGS);
    }
}

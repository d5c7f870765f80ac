package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.Vote;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.faultydisk.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Votes that are durable in the journal alone. */
class JournaledVoteTest {
    /** Each file takes three syncs. */
    private static final Settings SMALL_JOURNAL = new Settings(Map.of(FileSettings.JOURNAL.name(), "24KiB"));

    @TempDir
    Path root;

    private LogFiles files;
    private volatile Faults faults = Faults.NONE;

    @BeforeEach
    void prepare() throws IOException {
        files = new LogFiles(Files.createDirectory(root.resolve("data")));
    }

    private static Vote vote(long term, String broker) {
        return new Vote(term, Optional.of(new BrokerId(broker)));
    }

    /** Opens the log and votes in term 1, which is synced in its file, and in term 2, which the journal takes. */
    private static ReplicaStore voteTwice(Storage storage) {
        ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
        store.votes().store(vote(1, "a"));
        store.votes().store(vote(2, "b"));
        return store;
    }

    /** Runs a process, kills it, and drops all unsynced data. */
    private void liveUntilPowerLoss(Consumer<Storage> life) throws IOException {
        Path undo = Files.createTempDirectory(root, "undo").resolve("undo");
        FaultyDisk.Options options = FaultyDisk.Options.NONE.withJournal(undo).withFaults(() -> faults);
        try (FaultyDisk disk = FaultyDisk.open(files.root(), options)) {
            life.accept(new FileStorageProvider(JournalUse.ALWAYS)
                    .open(new StorageContext(disk.root(), SMALL_JOURNAL, files.clock())));
        }
        PowerLoss.loseAll(undo);
    }

    private Vote inFile() {
        return new FileVoteStore(files.directory()).load();
    }

    private Vote afterAStart() {
        try (FileStorage storage = files.open()) {
            return storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT).votes().load();
        }
    }

    @Test
    void aStartWritesTheVoteBackDurably() throws IOException {
        liveUntilPowerLoss(JournaledVoteTest::voteTwice);
        assertEquals(vote(1, "a"), inFile(), "the journal alone has the second vote");
        liveUntilPowerLoss(_ -> {});
        assertEquals(vote(2, "b"), inFile());
    }

    @Test
    void aStoppedBrokerIsInspectedWithTheVoteThatAStartWouldFind() throws IOException {
        liveUntilPowerLoss(JournaledVoteTest::voteTwice);
        StorageInspection stopped = new FileStorageProvider()
                .inspect(new StorageContext(files.root(), SMALL_JOURNAL, files.clock()))
                .orElseThrow();
        try (stopped;
                LogInspection log = stopped.open(LogFiles.LOG)) {
            assertEquals(vote(2, "b"), log.vote());
        }
    }

    @Test
    void aLaterVoteInTheFileIsNotReplaced() throws IOException {
        liveUntilPowerLoss(storage -> voteTwice(storage).votes().store(vote(3, "of-another-length")));
        assertEquals(vote(3, "of-another-length"), afterAStart());
    }

    @Test
    void theVoteOutlivesTheSegmentThatWasTheLast() throws IOException {
        liveUntilPowerLoss(storage -> {
            ReplicaStore store = voteTwice(storage);
            store.log().reset(100, 100, 2);
        });
        assertEquals(vote(2, "b"), afterAStart());
    }

    @Test
    void theVoteIsInItsFileBeforeTheJournalIsWrittenOver() throws IOException {
        liveUntilPowerLoss(storage -> {
            voteTwice(storage);
            ReplicaStore other = storage.open(new LogId("other"), LogFiles.ONE_SEGMENT);
            for (int term = 1; term <= 12; term++) {
                other.votes().store(vote(term, "a"));
            }
        });
        assertEquals(vote(2, "b"), afterAStart());
    }

    @Test
    void aStorageThatWasClosedNeedsNoJournal() throws IOException {
        liveUntilPowerLoss(storage -> {
            voteTwice(storage);
            storage.close();
        });
        assertEquals(vote(2, "b"), inFile());
    }

    @Test
    void aLogOfTheSameNameGetsNoVoteOfADeletedOne() throws IOException {
        liveUntilPowerLoss(storage -> {
            voteTwice(storage).close();
            storage.delete(LogFiles.LOG);
            storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT).votes().store(vote(1, "c"));
        });
        assertEquals(vote(1, "c"), afterAStart());
    }

    @Test
    void aVoteThatCouldNotBeSyncedAtTheCloseIsWrittenBackAtTheNextOpening() throws IOException {
        liveUntilPowerLoss(storage -> {
            ReplicaStore store = voteTwice(storage);
            faults = Faults.whenSyncFails();
            assertThrows(StorageException.class, store::close);
            faults = Faults.NONE;
            storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            storage.close();
            assertFalse(Files.exists(JournalFiles.paths(files.root()).getFirst()));
        });
        assertEquals(vote(2, "b"), inFile());
    }

    @Test
    void aFailedSyncOfASettledVoteStopsTheLog() throws IOException {
        liveUntilPowerLoss(storage -> {
            ReplicaStore store = voteTwice(storage);
            ReplicaStore other = storage.open(new LogId("other"), LogFiles.ONE_SEGMENT);
            for (int term = 1; term <= 3; term++) {
                other.votes().store(vote(term, "a"));
            }
            faults = Faults.whenSyncFails();
            // The journal's file is full, so its logs are settled.
            assertThrows(StorageException.class, () -> other.votes().store(vote(4, "a")));
            faults = Faults.NONE;
            assertThrows(StorageException.class, () -> LogFiles.fill(store, 1, 1));
            assertThrows(StorageException.class, () -> store.votes().store(vote(3, "c")));
        });
        assertEquals(vote(2, "b"), afterAStart());
    }

    /** The second vote is in the journal's first frame, which is damaged. A whole frame of another log follows. */
    private void loseTheSecondVote() throws IOException {
        liveUntilPowerLoss(storage -> {
            voteTwice(storage);
            ReplicaStore other = storage.open(new LogId("other"), LogFiles.ONE_SEGMENT);
            LogFiles.fill(other, 1, 1);
            other.log().sync();
        });
        LogFiles.flipBit(JournalFiles.paths(files.root()).getFirst(), 30);
    }

    @Test
    void aLogWhoseVoteMayHaveBeenInADamagedFrameIsBlankUntilItStoresAnother() throws IOException {
        loseTheSecondVote();
        liveUntilPowerLoss(_ -> {});
        liveUntilPowerLoss(storage -> {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            assertEquals(Vote.NONE, store.votes().load());
            store.votes().store(vote(5, "c"));
        });
        assertEquals(vote(5, "c"), afterAStart());
    }

    @Test
    void aStartThatDoesNotComeToItsEndLeavesTheDamageForTheNext() throws IOException {
        loseTheSecondVote();
        faults = Faults.whenSyncFails();
        assertThrows(StorageException.class, () -> liveUntilPowerLoss(_ -> {}));
        assertTrue(Files.exists(JournalFiles.paths(files.root()).getFirst()));
        assertEquals(Vote.NONE, afterAStart());
    }

    /** The journal may ask a closed log to settle long after that log was opened again. */
    @Test
    void aClosedLogDoesNotWriteItsVoteOverALaterOne() throws IOException {
        Files.createDirectory(files.directory());
        try (FaultyDisk disk = FaultyDisk.open(files.root(), FaultyDisk.Options.NONE.withFaults(() -> faults))) {
            Path directory = disk.root().resolve(LogFiles.LOG.value());
            JournaledVoteStore closed = new JournaledVoteStore(new FileVoteStore(directory), (_, _) -> true, _ -> {});
            closed.store(vote(1, "a"));
            closed.store(vote(2, "b"));
            faults = Faults.whenSyncFails();
            closed.close();
            faults = Faults.NONE;
            new FileVoteStore(directory).store(vote(3, "c"));
            assertFalse(closed.settle(), "the journal has to keep the vote");
        }
        assertEquals(vote(3, "c"), inFile());
    }
}

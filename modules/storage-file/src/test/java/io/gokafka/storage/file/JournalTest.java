package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.faultydisk.Killer;
import io.gokafka.faultydisk.PowerLoss;
import io.gokafka.faultydisk.Steps;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal restores what a segment has lost, and releases it once the segment is durable. */
class JournalTest {
    private static final String JOURNAL = FileSettings.JOURNAL.name();
    private static final int MORE_STEPS_THAN_IT_TAKES = 40;

    @TempDir
    Path root;

    private LogFiles files;

    @BeforeEach
    void prepare() throws IOException {
        files = new LogFiles(Files.createDirectory(root.resolve("data")));
    }

    /** Simulates a power loss before any of the segment reached the disk. */
    private LogFiles withoutSegment(String name) throws IOException {
        LogFiles lost = files.copyTo(root.resolve(name));
        Files.write(lost.lastSegment(), new byte[0]);
        return lost;
    }

    private static List<String> found(LogFiles where) {
        try (FileStorage storage = where.open()) {
            return LogFiles.values(
                    storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT).log());
        }
    }

    @Test
    void whatWasSyncedComesBackAndNothingElse() throws IOException {
        try (FileStorage storage = files.open(JOURNAL, "1MiB")) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            LogFiles.fill(store, 1, 2);
            store.log().sync();
            LogFiles.fill(store, 1, 1);
            store.log().sync();
            LogFiles.fill(store, 1, 1);
            assertEquals(List.of("0", "1", "2"), found(withoutSegment("lost")));
            assertEquals(List.of("0", "1", "2", "3"), found(files.copyTo(root.resolve("killed"))));
        }
    }

    @Test
    void moreLogsThanOpenFilesGetTheirInterleavedPiecesBack() throws IOException {
        List<LogId> logs =
                IntStream.range(0, 64).mapToObj(i -> new LogId("topic-" + i)).toList();
        Path lost = root.resolve("lost");
        try (FileStorage storage = files.open(JOURNAL, "64MiB")) {
            List<ReplicaStore> stores = logs.stream()
                    .map(log -> storage.open(log, LogConfig.DEFAULT))
                    .toList();
            for (int index = 1; index <= 3; index++) { // 19 MB, more than startup buffers at once
                for (ReplicaStore store : stores) {
                    store.log().append(index, List.of(Batches.ofSize(1, 100_000)));
                    store.log().sync();
                }
            }
            copyWithEmptySegments(lost);
        }

        try (FileStorage storage = new LogFiles(lost).open(FileSettings.MAX_OPEN_FILES.name(), "16")) {
            for (LogId log : logs) {
                assertEquals(
                        3, storage.open(log, LogConfig.DEFAULT).log().bounds().lastIndex(), log.value());
            }
        }
    }

    private void copyWithEmptySegments(Path target) throws IOException {
        try (Stream<Path> all = Files.walk(files.root())) {
            for (Path path : all.toList()) {
                Path copy = Files.copy(path, target.resolve(files.root().relativize(path)));
                if (copy.toString().endsWith(".log")) {
                    Files.write(copy, new byte[0]);
                }
            }
        }
    }

    /** After three syncs, a power loss leaves only the journal, with one flipped bit. */
    private LogFiles withDamagedFrame(int frame) throws IOException {
        try (FileStorage storage = files.open(JOURNAL, "1MiB")) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            for (int i = 0; i < 3; i++) {
                LogFiles.fill(store, 1, 1);
                store.log().sync();
            }
            LogFiles lost = withoutSegment("lost");
            LogFiles.flipBit(JournalFiles.paths(lost.root()).getFirst(), frame * JournalFrame.PAGE + 50);
            return lost;
        }
    }

    @Test
    void aLogThatMissesWhatADamagedJournalHadIsDamaged() throws IOException {
        LogFiles lost = withDamagedFrame(1);
        try (StorageInspection inspection = new FileInspection(lost.root(), FileSettings.of(Settings.defaults()))) {
            assertThrows(CorruptLogException.class, () -> inspection.open(LogFiles.LOG));
        }
        try (FileStorage storage = lost.open()) {
            assertThrows(CorruptLogException.class, () -> storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT));
        }
    }

    @Test
    void aTornEndOfTheJournalIsNoDamage() throws IOException {
        assertEquals(List.of("0", "1"), found(withDamagedFrame(2)));
    }

    @Test
    void aLogOfTheSameNameGetsNothingOfADeletedOne() throws IOException {
        try (FileStorage storage = files.open(JOURNAL, "1MiB")) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            LogFiles.fill(store, 1, 3);
            store.log().sync();
            store.close();
            storage.delete(LogFiles.LOG);
            storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            assertEquals(List.of(), found(files.copyTo(root.resolve("killed"))));
        }
    }

    @Test
    void aQuietJournalIsEmptiedOnceItsLogsHaveSettled() throws IOException {
        Queue<Runnable> settling = new ArrayDeque<>();
        Queue<Runnable> later = new ArrayDeque<>();
        try (Storage storage = new FileStorageProvider(new JournalUse(1, settling::add, later::add))
                .open(new StorageContext(files.root(), Settings.defaults(), Clock.systemUTC()))) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            LogFiles.fill(store, 1, 2);
            store.log().sync();
            later.remove().run();
            assertEquals(List.of("0", "1"), found(withoutSegment("unsettled")));

            settling.remove().run();
            later.remove().run();
            assertEquals(0, Files.size(JournalFiles.paths(files.root()).getFirst()));
            assertTrue(later.isEmpty());

            byte[] settled = Files.readAllBytes(files.lastSegment());
            LogFiles.fill(store, 1, 1);
            store.log().sync();
            LogFiles lost = withoutSegment("lost");
            Files.write(lost.lastSegment(), settled);
            assertEquals(List.of("0", "1", "2"), found(lost));
        }
        later.remove().run();
        assertTrue(JournalFiles.paths(files.root()).stream().noneMatch(Files::exists));
    }

    @Test
    void aSyncOfMuchIsOneOfTheSegment() throws IOException {
        try (FileStorage storage = files.open(JOURNAL, "1MiB")) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            store.log().append(1, List.of(Batches.ofSize(1, 200_000)));
            assertEquals(1, store.log().sync());
            assertTrue(JournalFiles.paths(files.root()).stream().noneMatch(Files::exists));
        }
    }

    @Test
    void aFullJournalIsSettledAndUsedAgain() throws Exception {
        long size = 64 << 10;
        List<String> expected = new ArrayList<>();
        try (FileStorage storage = files.open(JOURNAL, "" + size);
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> done = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                ReplicaStore store = storage.open(i == 0 ? LogFiles.LOG : new LogId("log-" + i), LogFiles.ONE_SEGMENT);
                done.add(writers.submit(() -> {
                    for (int batch = 0; batch < 100; batch++) {
                        LogFiles.fill(store, 1, 1);
                        assertEquals(batch + 1, store.log().sync());
                    }
                }));
            }
            for (Future<?> one : done) {
                one.get();
            }
            for (int i = 0; i < 100; i++) {
                expected.add("" + i);
            }
            for (Path file : JournalFiles.paths(files.root())) {
                assertTrue(Files.size(file) <= size / 2, file + " has " + Files.size(file) + " bytes");
            }
            assertEquals(expected, found(files.copyTo(root.resolve("killed"))));
        }
        assertTrue(JournalFiles.paths(files.root()).stream().noneMatch(Files::exists), "all is where it belongs");
        assertEquals(expected, found(files));
    }

    @Test
    void whatSegmentsHaveNotSyncedIsNotWrittenOver() throws IOException {
        JournalUse neverSettled = new JournalUse(1, _ -> {});
        Settings settings = new Settings(Map.of(JOURNAL, "24KiB"));
        try (Storage storage =
                new FileStorageProvider(neverSettled).open(new StorageContext(files.root(), settings, files.clock()))) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            for (int i = 0; i < 6; i++) { // as many as fit
                LogFiles.fill(store, 1, 1);
                assertEquals(i + 1, store.log().sync());
            }
            LogFiles lost = withoutSegment("lost");
            LogFiles.fill(store, 1, 1);
            assertEquals(7, store.log().sync());
            for (Path file : JournalFiles.paths(files.root())) {
                assertEquals(
                        -1, Files.mismatch(file, lost.root().resolve(file.getFileName())), file + " was written over");
            }
            assertEquals(List.of("0", "1", "2", "3", "4", "5"), found(lost));
        }
    }

    private Storage openOn(FaultyDisk disk) {
        Settings settings = new Settings(Map.of(JOURNAL, "24KiB"));
        return new FileStorageProvider(JournalUse.ALWAYS)
                .open(new StorageContext(disk.root(), settings, files.clock()));
    }

    /** Runs a process until it is killed, drops all unsynced data, and returns what is left. */
    private List<String> foundAfterPowerLoss(Steps steps, Consumer<Storage> life) throws IOException {
        files = new LogFiles(Files.createTempDirectory(root, "data"));
        Path undo = files.root().resolveSibling(files.root().getFileName() + "-undo");
        FaultyDisk.Options options = FaultyDisk.Options.NONE.withJournal(undo).withSteps(steps);
        try (FaultyDisk disk = FaultyDisk.open(files.root(), options)) {
            life.accept(openOn(disk)); // which is not closed
        } catch (Killer.Killed _) {
            // expected
        }
        PowerLoss.loseAll(undo);
        return found(files);
    }

    @Test
    void aSharedSyncSurvivesALossOfPowerWhicheverLogWaitsFirst() throws IOException {
        List<String> found = foundAfterPowerLoss(new Killer(Integer.MAX_VALUE), storage -> {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            ReplicaStore other = storage.open(new LogId("other"), LogFiles.ONE_SEGMENT);
            for (int i = 1; i <= 11; i++) {
                LogFiles.fill(store, 1, 1);
                LogFiles.fill(other, 1, 1);
                List<BegunSync> both = List.of(
                        store.log().beginSharedSync().orElseThrow(),
                        other.log().beginSharedSync().orElseThrow());
                assertEquals(i, both.get(i % 2).await().orElseThrow());
                assertEquals(i, both.get(1 - i % 2).await().orElseThrow());
            }
        });
        assertEquals(11, found.size(), found.toString());
    }

    @Test
    void aBegunSyncDoesNotVouchForEntriesThatHaveReplacedItsOwn() throws IOException {
        List<String> found = foundAfterPowerLoss(new Killer(Integer.MAX_VALUE), storage -> {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            LogFiles.fill(store, 1, 3);
            BegunSync begun = store.log().beginSharedSync().orElseThrow();
            store.log().truncateSuffix(2);
            store.log().append(2, List.of(Batches.of(2, "x"), Batches.of(2, "y")));
            assertTrue(begun.await().isEmpty());
            assertEquals(3, store.log().sync());
        });
        assertEquals(List.of("0", "x", "y"), found);
    }

    @Test
    void aRoundThatFillsSeveralFramesMayBeAwaitedFromItsEnd() throws IOException {
        List<LogId> logs =
                IntStream.range(0, 30).mapToObj(i -> new LogId("topic-" + i)).toList();
        try (FileStorage storage = files.open(JOURNAL, "64MiB")) {
            List<BegunSync> begun = new ArrayList<>();
            for (LogId id : logs) {
                PartitionLog log = storage.open(id, LogConfig.DEFAULT).log();
                log.append(1, List.of(Batches.ofSize(1, 100_000)));
                begun.add(log.beginSharedSync().orElseThrow());
            }
            assertEquals(1, begun.getLast().await().orElseThrow());
            copyWithEmptySegments(root.resolve("lost"));
            begun.subList(0, 29).forEach(sync -> assertEquals(1, sync.await().orElseThrow()));
        }
        try (FileStorage storage = new LogFiles(root.resolve("lost")).open()) {
            logs.forEach(id -> assertEquals(
                    1, storage.open(id, LogConfig.DEFAULT).log().bounds().lastIndex()));
        }
    }

    @Test
    void loneSmallSyncsUseSpaceThatIsPrepared() throws IOException {
        StorageContext context = new StorageContext(files.root(), Settings.defaults(), files.clock());
        try (Storage storage = new FileStorageProvider().open(context)) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            Set<Long> lengths = new HashSet<>();
            for (int i = 0; i < 20; i++) {
                LogFiles.fill(store, 1, 1);
                store.log().sync();
                lengths.add(Files.size(JournalFiles.paths(files.root()).getFirst()));
            }
            assertEquals(1, lengths.size(), lengths.toString());
            assertEquals(20, found(withoutSegment("lost")).size());
        }
    }

    @Test
    void whatWasWrittenOverIsInTheSegments() throws IOException {
        int syncs = 12; // four times what a file takes
        List<String> found = foundAfterPowerLoss(new Killer(Integer.MAX_VALUE), storage -> {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            for (int i = 0; i < syncs; i++) {
                LogFiles.fill(store, 1, 1);
                store.log().sync();
            }
        });
        assertEquals(syncs, found.size(), found.toString());
    }

    @Test
    void aTruncationAndWhatItLeavesSurviveAtEveryStep() throws IOException {
        List<String> before = List.of("0", "1", "2");
        List<String> after = List.of("0", "1");
        for (int step = 0; step < MORE_STEPS_THAN_IT_TAKES; step++) {
            Killer[] killer = {new Killer(Integer.MAX_VALUE)};
            int last = step;
            List<String> found = foundAfterPowerLoss(() -> killer[0].next(), storage -> {
                ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
                LogFiles.fill(store, 1, 3);
                store.log().sync();
                killer[0] = new Killer(last);
                store.log().truncateSuffix(3);
            });
            assertTrue(found.equals(before) || found.equals(after), "killed at step " + step + ": " + found);
        }
    }

    /** If a segment's fsync fails, the kernel may drop its pages, and only the journal has the acknowledged entries. */
    @Test
    void aLogThatFailedIsGivenBackWhatItsSegmentLost() throws IOException {
        Faults[] faults = {Faults.NONE};
        try (FaultyDisk disk = FaultyDisk.open(files.root(), FaultyDisk.Options.NONE.withFaults(() -> faults[0]))) {
            Settings settings = new Settings(Map.of(JOURNAL, "1MiB"));
            Storage storage = new FileStorageProvider(JournalUse.ALWAYS)
                    .open(new StorageContext(disk.root(), settings, files.clock()));
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            LogFiles.fill(store, 1, 3);
            store.log().sync();
            faults[0] = Faults.whenSyncFails();
            LogFiles.fill(store, 1, 1);
            assertThrows(StorageException.class, store.log()::sync);
            assertThrows(StorageException.class, store::close);
            faults[0] = Faults.NONE;
            Files.write(files.lastSegment(), new byte[0]);

            store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            List<String> found = LogFiles.values(store.log());
            assertEquals(List.of("0", "1", "2"), found.subList(0, 3)); // the next may have got into the journal, or not
            storage.close();
            assertFalse(Files.exists(JournalFiles.paths(files.root()).getFirst()));
        }
    }
}

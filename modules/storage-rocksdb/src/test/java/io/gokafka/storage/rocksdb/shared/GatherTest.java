package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.StorageException;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.faultydisk.Killer;
import io.gokafka.faultydisk.PowerLoss;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The batches of quiet logs are gathered, and busy logs stay in place. */
@Tag("ci")
class GatherTest {
    private static final String FILE_SIZE = "256KiB";
    private static final int ROUNDS = 20;

    @TempDir
    Path directory;

    /** Writes two complete files, whose quiet logs become due at the next pass. */
    private static void fill(World world) {
        PartitionLog busy = world.log("busy");
        for (int round = 1; round <= ROUNDS; round++) {
            busy.append(round, List.of(Batches.ofSize(1, 20_000)));
            world.fill(1, "a", "b");
        }
        busy.append(ROUNDS + 1, List.of(Batches.ofSize(1, 200_000)));
        busy.append(ROUNDS + 2, List.of(Batches.ofSize(1, 20_000)));
        busy.sync();
        world.reclaim();
        world.clock().advance(GatherQueue.MAX_WAIT);
    }

    private World gathered() {
        World world = new World(directory, FILE_SIZE);
        fill(world);
        world.reclaim();
        return world;
    }

    private static long copied(World world) {
        return world.storage().engine().stats().rewrittenBytes();
    }

    private static long original(World world, String log, long offset) throws IOException {
        return Place.of(
                1,
                Files.readString(world.folder().file(1), StandardCharsets.ISO_8859_1)
                        .indexOf(World.value(log, offset)));
    }

    @Test
    void readersGetOneRunAndTheBusyLogIsNotCopied() throws IOException {
        try (World world = gathered()) {
            assertTrue(world.placeOf("a", ROUNDS - 1) - world.placeOf("a", 0) < 1.5 * ROUNDS * World.VALUE_BYTES);
            assertEquals(2.0 * world.log("a").sizeInBytes(), (double) copied(world), 500);
            world.overwrite(original(world, "a", 3), 10);
            assertEquals(ROUNDS, world.check("a"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOriginalsKeepNoFileAliveAndAreNotCopiedAgainAfterAStart(boolean losesIndex) throws IOException {
        gathered().close();
        if (losesIndex) {
            Indexes.delete(directory.resolve("index"));
        }
        try (World world = new World(directory, FILE_SIZE)) {
            world.clock().advance(GatherQueue.START_DELAY);
            world.reclaim();
            world.storage().delete(new LogId("busy"));
            world.reclaim();

            assertEquals(0, copied(world));
            assertEquals(Set.of(-1), world.folder().files().headSet(3));
            assertEquals(ROUNDS, world.check("b"));
            world.kill();
            assertEquals(Map.of(), world.verify());
        }
    }

    /** Indexing files after a crash looks for gathered copies, so it may be the first to hit the corruption. */
    @ParameterizedTest
    @ValueSource(ints = {79, 82, 85}) // the last keys of the quiet logs lie about there
    void aFlippedBitInAnIndexThatLacksFilesFailsNoStart(int percent, @TempDir Path earlierIndex) throws IOException {
        Path index = directory.resolve("index");
        int rounds = 400; // for a table of several blocks
        try (World world = new World(directory, FILE_SIZE)) {
            fillBesideBusy(world, rounds);
        }
        Indexes.copyStorage(index, earlierIndex);
        try (World world = new World(directory, FILE_SIZE)) {
            fillBesideBusy(world, ROUNDS);
        }
        Indexes.delete(index);
        Indexes.copyStorage(earlierIndex, index);
        for (Path table : Disk.list(index)) {
            if (table.toString().endsWith(".sst")) {
                byte[] bytes = Files.readAllBytes(table);
                bytes[bytes.length * percent / 100] ^= 1;
                Files.write(table, bytes);
            }
        }

        try (World world = new World(directory, FILE_SIZE)) {
            assertEquals(rounds + ROUNDS, world.check("b"));
            assertEquals(List.of(), world.failures());
        }
    }

    private static void fillBesideBusy(World world, int rounds) {
        PartitionLog busy = world.log("busy");
        for (int round = 0; round < rounds; round++) {
            busy.append(busy.bounds().lastIndex() + 1, List.of(Batches.ofSize(1, 20_000)));
            world.fill(1, "a", "b");
        }
    }

    @Test
    void bothCopiesOfADeletedLogAreErasedInTime() {
        try (World world = gathered()) {
            world.delete("a");
            for (int day = 0; day < 14; day++) {
                world.reclaim();
                world.clock().advance(Duration.ofDays(1));
            }
            assertThrows(AssertionError.class, () -> world.placeOf("a", 3));
            assertEquals(ROUNDS, world.check("b"));
        }
    }

    @Test
    void aGatheredChunkCanBeCutAtBothEnds() throws IOException {
        try (World world = gathered()) {
            world.log("a").truncateSuffix(10);
            world.log("a").dropPrefix(3);
            world.fill(5, "a");
            world.delete("b");
            world.reclaim();
            world.clock().advance(RewritePolicy.SETTLED);
            world.reclaim();
            assertFalse(world.folder().files().contains(-1));
            world.kill();
            Indexes.delete(directory.resolve("index"));
            world.startAgain();
            world.storage().delete(new LogId("busy"));
            world.reclaim();
            assertEquals(12, world.check("a"));
        }
    }

    @Test
    void aDamagedChunkStaysAndHoldsUpNoOtherLog() throws IOException {
        try (World world = new World(directory, FILE_SIZE)) {
            fill(world);
            world.overwrite(original(world, "a", 3), 10);
            world.reclaim();
            assertEquals(1, Place.file(world.placeOf("a", 2)));
            assertEquals(-1, Place.file(world.placeOf("b", 2)));
        }
    }

    /** The power fails at each step of the gathering, and of the deletion of the originals. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void noStepLosesARecordWhenThePowerFails(boolean losesIndex) throws IOException {
        int step = 0;
        for (boolean wasCut = true; wasCut; step++) {
            Path data = Files.createDirectory(directory.resolve("data" + step));
            Path journal = Files.createDirectory(directory.resolve("journal" + step));
            wasCut = gatherUntil(new Killer(step), data, journal);
            var _ = losesIndex ? PowerLoss.apply(journal, step) : PowerLoss.loseAll(journal);
            if (losesIndex) {
                Indexes.delete(data.resolve("index"));
            }
            try (FaultyDisk disk = FaultyDisk.open(data, FaultyDisk.Options.NONE.withoutSyncs());
                    World world = new World(disk.root(), FILE_SIZE)) {
                assertEquals(ROUNDS, world.check("a"), "step " + step);
                world.clock().advance(GatherQueue.START_DELAY);
                world.reclaim();
                assertTrue(LogFolder.isMoved(Place.file(world.placeOf("a", 0))), "step " + step);
                world.storage().delete(new LogId("busy"));
                world.reclaim();
                assertFalse(world.folder().files().contains(1), "step " + step);
                assertEquals(2 * ROUNDS, world.check("a") + world.check("b"), "step " + step);
            }
        }
        assertTrue(step > 10, step + " steps");
    }

    /** Returns whether the process was killed. */
    private static boolean gatherUntil(Killer killer, Path data, Path journal) throws IOException {
        AtomicReference<Killer> armed = new AtomicReference<>(new Killer(Integer.MAX_VALUE));
        FaultyDisk.Options options = FaultyDisk.Options.NONE
                .withJournal(journal)
                .withoutSyncs()
                .withSteps(() -> Objects.requireNonNull(armed.get()).next());
        try (FaultyDisk disk = FaultyDisk.open(data, options)) {
            World world = new World(disk.root(), FILE_SIZE);
            fill(world);
            armed.set(killer);
            try {
                world.reclaim();
                world.delete("busy");
                world.reclaim();
                killer.next(); // a background step may have swallowed the kill
                return false;
            } catch (Killer.Killed | StorageException _) {
                assertThrows(Killer.Killed.class, killer::next);
                return true;
            } finally {
                killer.kill();
                world.kill();
            }
        }
    }

    @Test
    void onlySmallBatchesThatTakeLittleOfAFileAreQuiet() {
        assertEquals(10, quietLogs(300, 8_000));
        assertEquals(10, quietLogs(300, 1_500), "the busy logs have small batches too");
        assertEquals(10, quietLogs(2_000, 50_000));
        assertEquals(0, quietLogs(2_000, 2_500));
        assertEquals(0, quietLogs(5_000, 500_000));
    }

    /** Counts the quiet logs among ten with small batches and ten with large ones. */
    private static int quietLogs(int small, int large) {
        List<ChunkSummary> chunks = IntStream.range(0, 20)
                .mapToObj(log -> new ChunkSummary(log, log, 1, 2, log < 10 ? small : large))
                .toList();
        return GatherPolicy.quietLogs(1, 10L * (small + large), chunks).size();
    }

    @Test
    void filesFromBeforeTheStartAreGatheredSlowlyAndHoldUpNoNewFile() {
        GatherQueue queue = new GatherQueue(3, 0);
        NavigableMap<Integer, Long> waiting = new TreeMap<>(Map.of(1, 10_000L, 2, 10_000L));
        assertEquals(Set.of(), queue.next(waiting, 59_000));
        assertEquals(Set.of(2), queue.next(waiting, 60_000));
        waiting.remove(2);
        waiting.put(3, 100L);
        assertEquals(Set.of(), queue.next(waiting, 61_000));
        assertEquals(Set.of(3), queue.next(waiting, 71_000));
        waiting.remove(3);
        assertEquals(Set.of(), queue.next(waiting, 79_000));
        assertEquals(Set.of(1), queue.next(waiting, 80_000));
    }
}

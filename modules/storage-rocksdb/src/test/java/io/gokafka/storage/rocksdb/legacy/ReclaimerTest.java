package io.gokafka.storage.rocksdb.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The folder shrinks to about what the logs need, soon after something was dropped, or after a start. */
@Tag("ci")
class ReclaimerTest {
    private static final long MB = 1_000_000;
    private static final Duration SOON = Duration.ofMillis(10);
    private static final LogConfig CONFIG = new LogConfig(10_000_000, Duration.ofDays(7));
    private static final LogId DROPPED = new LogId("dropped");
    private static final LogId KEPT = new LogId("kept");

    @TempDir
    Path directory;

    /** Two logs, whose batches stand side by side. */
    private static void fillBoth(World world, int batches, int size) {
        try (ReplicaStore dropped = world.storage().open(DROPPED, CONFIG);
                ReplicaStore kept = world.storage().open(KEPT, CONFIG)) {
            for (int i = 0; i < 10; i++) {
                World.fill(dropped, batches / 10, size);
                World.fill(kept, batches / 100, size);
            }
        }
    }

    private long size() {
        try (Stream<Path> files = Files.list(directory.resolve("db"))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** With a look at it every few milliseconds. */
    private void awaitSize(World world, long most) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        try (Reclaimer _ = new Reclaimer(world.storage().database(), SOON)) {
            while (size() > most) {
                assertTrue(System.nanoTime() < end, () -> size() + " bytes are left");
                Thread.onSpinWait();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"4000, 10000", "100000, 100"})
    void aDeletedLogLeavesNothing(int batches, int size) {
        try (World world = World.open(directory)) {
            fillBoth(world, batches, size);
            long before = size();
            assertTrue(before > 25 * MB, before + " bytes");
            world.storage().delete(DROPPED);
            awaitSize(world, 22 * MB);
            assertEquals(batches / 10, World.values(world.open(KEPT)).size());
        }
    }

    @Test
    void whatRetentionDropsLeavesNothing() {
        try (World world = World.open(directory);
                ReplicaStore dropped = world.storage().open(DROPPED, CONFIG);
                ReplicaStore kept = world.storage().open(KEPT, CONFIG)) {
            World.fill(kept, 10, 10_000);
            World.fill(dropped, 4000, 10_000);
            dropped.log().dropPrefix(3900);
            awaitSize(world, 20 * MB);
            assertEquals(101, World.values(dropped).size());
            assertEquals(World.texts(10, 10_000), World.values(kept));
        }
    }

    @Test
    void batchesThatStayDoNotKeepTheDroppedOnesOfTheirFilesOnDisk() {
        try (World world = World.open(directory);
                ReplicaStore longLived = world.storage().open(KEPT, CONFIG);
                ReplicaStore shortLived = world.storage().open(DROPPED, CONFIG)) {
            for (int i = 0; i < 100; i++) {
                World.fill(longLived, 1, 9000);
                World.fill(shortLived, 50, 9000);
                if (i % 10 == 0) {
                    shortLived.log().dropPrefix(shortLived.log().bounds().lastIndex());
                }
            }
            awaitSize(world, 25 * MB);
            assertEquals(World.texts(100, 9000), World.values(longLived));
        }
    }

    /** Else a broker would not stop in time. */
    @Test
    void workThatIsGoingOnEndsWithTheStorageAndIsDoneAfterTheNextStart() {
        World world = World.open(directory);
        fillBoth(world, 60_000, 300);
        world.storage().delete(DROPPED);
        AtomicInteger steps = new AtomicInteger();
        Reclaimer reclaimer = new Reclaimer(world.storage().database(), Duration.ZERO, _ -> {
            steps.incrementAndGet();
            return Duration.ofMinutes(1).toNanos();
        });
        while (steps.get() == 0
                && size() > 20 * MB
                && world.storage().database().property("rocksdb.num-running-compactions") == 0) {
            Thread.onSpinWait();
        }
        reclaimer.close();
        reclaimer.close();
        // RocksDB's own merges may free the space at any time, so the size does not tell what the reclaimer has done.
        assertTrue(steps.get() <= 1, "the closing has waited for " + steps + " steps");
        world.close();
        try (World again = World.open(directory)) {
            awaitSize(again, 20 * MB);
            assertEquals(6_000, World.values(again.open(KEPT)).size());
        }
    }

    /** Earlier versions took tables away without telling RocksDB that their blobs were garbage. */
    @Test
    void forgottenGarbageOfAnEarlierVersionGoes() throws RocksDBException {
        try (World world = World.open(directory)) {
            World.fill(world.open(KEPT), 100, 10_000);
            World.fill(world.open(DROPPED), 4000, 10_000);
        }
        takeTablesAway(KeyRange.log(2));
        try (World world = World.open(directory)) {
            world.storage().delete(DROPPED);
            assertTrue(size() > 40 * MB, size() + " bytes");
            awaitSize(world, 20 * MB);
            assertEquals(World.texts(100, 10_000), World.values(world.open(KEPT)));
        }
    }

    private void takeTablesAway(KeyRange range) throws RocksDBException {
        Settings settings = new Settings(Map.of(RocksSettings.WRITE_BUFFERS.name(), "4MiB"));
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (NativeOptions options = new NativeOptions(RocksSettings.of(settings));
                RocksDB rocks = RocksDB.open(
                        options.database(), directory.resolve("db").toString(), options.families(), handles)) {
            ColumnFamilyHandle entries = handles.get(List.of(Family.values()).indexOf(Family.ENTRIES));
            rocks.deleteFilesInRanges(entries, List.of(range.from(), range.to()), false);
            rocks.compactRange(entries);
            assertEquals(0, rocks.getAggregatedLongProperty("rocksdb.live-blob-file-garbage-size"));
            handles.forEach(ColumnFamilyHandle::close);
        }
    }
}

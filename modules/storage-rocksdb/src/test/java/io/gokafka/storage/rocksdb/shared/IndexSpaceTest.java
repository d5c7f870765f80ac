package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The space of the index, and the sizes of logs, after deletions. */
@Tag("slow")
final class IndexSpaceTest {
    private static final int ENTRIES = 12_000;

    @TempDir
    Path directory;

    private static void fill(World world, String name, int entries) {
        PartitionLog log = world.log(name);
        log.reconfigure(new LogConfig(1 << 30, Duration.ofDays(7)));
        for (int i = 0; i < entries; i++) {
            world.append(name);
        }
        log.sync();
    }

    private static void restart(World world) {
        world.close();
        world.startAgain();
    }

    private static List<Path> tables(Path index) throws IOException {
        return Disk.list(index).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .toList();
    }

    private static long tableBytes(World world) {
        return world.storage().engine().index().read(IndexDatabase::mergeBytes);
    }

    @Test
    void theIndexOfADeletedLogGoesAlthoughOtherLogsAreLarger() {
        try (World world = new World(directory, "64MiB")) {
            fill(world, "a", ENTRIES);
            fill(world, "b", 5 * ENTRIES);
            restart(world);
            long before = tableBytes(world);
            world.storage().delete(new LogId("a"));
            world.reclaim();
            assertTrue(tableBytes(world) < before * 0.9, tableBytes(world) + " of " + before);
            assertEquals(0, world.log("b").entryAtIndex(1).orElseThrow().baseOffset());
        }
    }

    /** Appends wait for this deletion. It takes a fraction of a second, or many seconds if its time is quadratic. */
    @Test
    void theUnflushedKeysOfThousandsOfLogsAreDeletedQuickly() throws IOException {
        RecordBatch batch = RecordBatch.at(Batches.at(1000, 1, "value"));
        try (IndexDatabase database = IndexDatabase.open(directory, RocksSettings.of(Settings.defaults()), true)) {
            for (int file = 1; file <= 6; file++) {
                List<Chunk> chunks = new ArrayList<>();
                for (int log = 1; log <= 6_000; log++) {
                    chunks.add(new Chunk(log, 1, file, new Chunk.Mark(file, file, -1)).with(batch, 0));
                }
                database.change(List.of(new IndexedFile(file, 0, chunks)), List.of());
            }
            List<IndexKeys.SegmentKey> segments = database.segments();
            assertEquals(6_000, segments.size());

            assertTimeout(Duration.ofSeconds(10), () -> database.deleteSegments(segments));
            assertEquals(List.of(), database.segments());
        }
    }

    /** RocksDB does its own I/O. A power loss leaves the old tables, the new tables, or both. */
    @Test
    void aPurgeThatLosesItsPowerLosesNoRecordAndIsRepeated(@TempDir Path earlier) throws IOException {
        Path index = new StorageDirectory(directory).index();
        try (World world = new World(directory, "1MiB")) {
            fill(world, "a", ENTRIES);
            world.fill(20, "b");
            restart(world);
            long before = tableBytes(world);
            Indexes.copyStorage(index, earlier);
            world.log("a").dropPrefix(ENTRIES + 1);
            world.reclaim();
            for (boolean isUndone : List.of(false, true)) {
                world.kill();
                if (isUndone) {
                    Indexes.copyStorage(earlier, index);
                }
                world.startAgain();
                world.reclaim();
                assertEquals(20, world.check("b"));
                assertTrue(tableBytes(world) < before / 4, tableBytes(world) + " of " + before);
            }
        }
    }

    @Test
    void pausedMergesLeaveTheTablesAloneAndStallNoWrite() throws IOException {
        try (IndexDatabase database =
                IndexDatabase.open(directory, RocksSettings.of(SteppedProvider.settings("1MiB")), true)) {
            database.allowMerges(false);
            for (int file = 1; file <= 40; file++) {
                database.change(List.of(new IndexedFile(file, 0, List.of())), List.of());
                database.flush();
            }
            assertEquals(40, tables(directory).size());
        }
    }

    @Test
    void theReserveHasRoomForAMerge() throws IOException {
        ReserveFile reserve = ReserveFile.in(directory, 1 << 10);
        reserve.resize(0, 0);
        long plain = Files.size(reserve.path());
        reserve.resize(0, 1 << 20);
        assertEquals(plain + (1 << 20), Files.size(reserve.path()));
    }

    @Test
    void aSizeLeavesOutTheDroppedEntries() {
        try (World world = new World(directory, "1MiB")) {
            world.fill(100, "a");
            long entry = world.log("a").sizeInBytes() / 100;
            for (int dropped : List.of(1, 3, 20, 50, 95, 96)) {
                world.log("a").dropPrefix(dropped + 1);
                assertEquals((100 - dropped) * entry, world.log("a").sizeInBytes());
            }
            world.log("a").truncateSuffix(100);
            world.kill();
            world.startAgain();
            assertEquals(3 * entry, world.log("a").sizeInBytes());
        }
    }

    @Test
    void anActiveSegmentThatKeepsLosingEntriesIsSealed() {
        try (World world = new World(directory, "64MiB")) {
            fill(world, "a", 100_010);
            world.log("a").dropPrefix(100_001);
            world.fill(5, "a");
            world.kill();
            world.startAgain();
            assertEquals(2, world.log("a").segments().size());
            assertEquals(15, world.check("a"));
        }
    }
}

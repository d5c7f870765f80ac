package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StorageFigures;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted records leave the disk, however few they are. */
@Tag("slow")
class ErasureTest {
    private static final Duration LIMIT = RocksSettings.of(Settings.defaults()).eraseWithin();

    @TempDir
    Path directory;

    private World world;

    @BeforeEach
    void open() {
        world = new World(directory, "64KiB");
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void append(String name, int count) {
        for (int i = 0; i < count; i++) {
            world.append(name);
        }
        world.log(name).sync();
    }

    private void fillWithOnePercentOfSmall() {
        for (int round = 0; round < 10; round++) {
            append("small", 1);
            append("kept", 99);
        }
        world.reclaim();
    }

    private void pass(Duration time) {
        world.reclaim();
        world.clock().advance(time);
        world.reclaim();
    }

    private boolean isOnDisk(String text) throws IOException {
        for (Path file : Disk.list(world.folder().path())) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }

    private StorageFigures figures() {
        return world.storage().figures().orElseThrow();
    }

    @Test
    void aFullDiskGetsAllOfASmallLogBackByOneCopy() throws IOException {
        fillWithOnePercentOfSmall();
        append("kept", 200);
        long small = world.log("small").sizeInBytes();
        world.delete("small");
        world.reclaim();
        assertEquals(0, figures().rewrittenBytes());
        assertTrue(figures().deadBytes() >= small);

        world.storage().watchDisk(() -> figures().rewrittenBytes() == 0);
        world.reclaim();
        assertFalse(isOnDisk("<small:"));
        StorageFigures freed = figures();
        assertTrue(freed.deadBytes() < small && freed.rewrittenBytes() <= freed.liveBytes(), freed.toString());

        world.storage().watchDisk(() -> true);
        pass(LIMIT);
        assertEquals(freed, figures());
        assertEquals(1190, world.check("kept"));
    }

    @Test
    void aDeletedLogLeavesCompleteFilesAndTheActiveFileLateButInTime() throws IOException {
        fillWithOnePercentOfSmall();
        append("small", 1);
        world.delete("small");
        pass(LIMIT.dividedBy(2));
        assertEquals(0, figures().rewrittenBytes());
        pass(LIMIT.dividedBy(4));
        assertFalse(isOnDisk("<small:"));
        assertEquals(990, world.check("kept"));
    }

    @Test
    void compactedRecordsLeave() throws IOException {
        append("a", 30);
        append("kept", 900);
        world.reclaim();
        assertTrue(world.log("a")
                .rewrite(
                        1,
                        world.log("a").segments().getLast().firstIndex() - 1,
                        batch -> batch.baseOffset() == 3 ? Optional.empty() : Optional.of(batch)));
        pass(LIMIT);
        assertFalse(isOnDisk("<a:3>"));
        assertTrue(isOnDisk("<a:4>"));
    }

    @Test
    void bothDeadEndsOfAChunkLeaveAlsoAMovedFile() throws IOException {
        append("a", 12);
        append("kept", 400);
        for (int cut = 1; cut <= 2; cut++) {
            world.log("a").dropPrefix(1 + cut);
            world.log("a").truncateSuffix(13 - cut);
            pass(LIMIT);
            assertFalse(isOnDisk("<a:" + (cut - 1) + ">"));
            assertFalse(isOnDisk("<a:" + (12 - cut) + ">"));
            assertEquals(12 - 2 * cut, world.check("a"));
        }
        append("a", 2);
        world.close();
        assertEquals(Map.of(), world.verify());
        Indexes.delete(directory.resolve("index"));
        world.startAgain();
        assertEquals(10, world.check("a"));
    }

    @Test
    void anOriginalThatACrashLeftBesideItsShortenedCopyDoesNoHarm() throws IOException {
        append("a", 5);
        // With an old timestamp at the end, the original and the copy have the same key by time.
        world.log("a").append(6, List.of(Batches.at(1, 1, "truncated")));
        append("b", 5);
        append("kept", 900);
        byte[] original = Files.readAllBytes(world.folder().file(1));
        world.log("a").truncateSuffix(6);
        world.log("b").dropPrefix(2);
        pass(LIMIT);
        world.kill();
        Files.write(world.folder().file(1), original, StandardOpenOption.CREATE_NEW);
        world.startAgain();
        pass(LIMIT);
        assertFalse(isOnDisk("truncated"));
        assertEquals(5, world.check("a"));
        assertEquals(4, world.check("b"));
        Chunk byTime = world.storage().engine().index().read(database -> {
            IndexKeys.SegmentKey key = database.segments().getFirst();
            return database.chunks(key.log(), key.segment(), Chunk.Measure.TIME, 1000, 1)
                    .getFirst();
        });
        assertTrue(LogFolder.isMoved(byTime.file()));

        world.delete("b"); // the index leads to only one of the two copies
        pass(LIMIT.dividedBy(8));
        pass(LIMIT.multipliedBy(3).dividedBy(4));
        assertFalse(isOnDisk("<b:"));
    }

    @Test
    void restartsDoNotPutErasureOff() throws IOException {
        fillWithOnePercentOfSmall();
        world.delete("small");
        for (int start = 0; start < 3; start++) {
            assertTrue(isOnDisk("<small:0>"));
            world.kill();
            world.clock().advance(LIMIT.dividedBy(4));
            world.startAgain();
            world.reclaim();
        }
        assertFalse(isOnDisk("<small:"));
    }

    @Test
    void deadFramesWithoutRecordsCauseNoCopy() {
        for (int round = 1; round <= 10; round++) {
            append("kept", 100);
            world.store("kept").snapshots().store(new Snapshot(round, 1, 1, List.of(), new byte[100]));
        }
        world.storage().watchDisk(() -> true);
        pass(LIMIT.multipliedBy(2));
        assertTrue(figures().deadBytes() > 0);
        assertEquals(0, figures().rewrittenBytes());
        assertEquals(0, figures().overdueBytes());
    }

    @Test
    void aFileThatCannotBeCopiedIsOverdueUntilItsDamagedRecordsGo() throws IOException {
        fillWithOnePercentOfSmall();
        world.overwrite(world.placeOf("kept", 0), 4);
        world.delete("small");
        pass(LIMIT);
        assertEquals(0, figures().overdueBytes());
        pass(Duration.ofSeconds(1));
        assertTrue(figures().overdueBytes() > 0);
        world.log("kept").dropPrefix(2);
        world.reclaim();
        assertEquals(0, figures().overdueBytes());
        assertFalse(isOnDisk("<small:"));
    }

    @Test
    void aPassReadsOnlyWhatHasDiedAndAgreesWithAFullCount() {
        for (int i = 0; i < 2000; i++) {
            world.append("log" + i % 50);
        }
        world.reclaim();
        FileCounts counts = world.storage().engine().reclaimer().counts();
        long all = counts.chunksRead();
        world.reclaim();
        assertEquals(all, counts.chunksRead());

        world.delete("log0");
        world.log("log1").dropPrefix(5);
        world.log("log1").truncateSuffix(15);
        world.log("log2").dropPrefix(30);
        world.reclaim();
        assertTrue(counts.chunksRead() - all < all / 10);
        Map<Integer, FileCounts.Count> subtracted = Map.copyOf(counts.all());
        pass(Duration.ofDays(1));
        assertTrue(counts.chunksRead() > 2 * all);
        assertEquals(subtracted, counts.all());
    }
}

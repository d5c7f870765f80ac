package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StorageFigures;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reclaiming the space of deleted entries. */
@Tag("ci")
class ReclaimTest {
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

    private void keepLastSegment(String name) {
        world.log(name).dropPrefix(world.log(name).segments().getLast().firstIndex());
    }

    @Test
    void filesWithoutLiveBytesGoAndNothingIsCopied() throws IOException {
        world.fill(400, "a", "b");
        world.delete("a");
        world.delete("b");
        world.reclaim();
        assertEquals(1, world.folder().files().size());
        assertEquals(0, world.bytesOnDisk());
        assertEquals(List.of(), world.storage().engine().index().read(IndexDatabase::segments));
    }

    @Test
    void aSmallLogWithLongRetentionPinsNothingAndIsCopiedAboutOnce() throws IOException {
        Snapshot snapshot = new Snapshot(1, 1, 1, List.of(), new byte[] {1, 2, 3});
        world.store("kept").snapshots().store(snapshot);
        Map<Integer, Long> copies = new HashMap<>();
        for (int round = 0; round < 100; round++) {
            world.fill(5, "kept");
            world.fill(60, "busy");
            keepLastSegment("busy");
            world.reclaim();
            for (int file : world.folder().files().headSet(0)) {
                copies.put(file, Files.size(world.folder().file(file)));
            }
        }
        long live = world.log("kept").sizeInBytes() + world.log("busy").sizeInBytes();
        assertTrue(world.bytesOnDisk() < 1.4 * live + (64 << 10), world.bytesOnDisk() + " for " + live);
        long copied = copies.values().stream().mapToLong(Long::longValue).sum();
        assertTrue(copied < 6 * live, copied + " for " + live);
        world.kill();
        Indexes.delete(directory.resolve("index"));
        world.startAgain();
        assertEquals(500, world.check("kept"));
        assertEquals(Optional.of(snapshot), world.store("kept").snapshots().load());
    }

    @Test
    void aMostlyDeadFileAmongFullFilesIsRewrittenOnceItHasSettled() throws IOException {
        world.fill(1, "kept");
        world.fill(150, "busy");
        world.fill(2000, "large");
        world.delete("busy");
        world.reclaim();
        assertEquals(1, Place.file(world.placeOf("kept", 0)));
        world.clock().advance(RewritePolicy.SETTLED);
        world.reclaim();
        assertFalse(world.folder().files().contains(1));
        assertEquals(1, world.check("kept"));
    }

    /** A round stands for an hour. A segment takes 22 rounds, and the logs roll at different times. */
    @ParameterizedTest
    @ValueSource(ints = {12, 22, 60})
    void onePlainRetentionCopiesNextToNothing(int keptRounds) throws IOException {
        String[] names = IntStream.range(0, 44).mapToObj(log -> "log" + log).toArray(String[]::new);
        for (String name : names) {
            PartitionLog log = world.log(name);
            log.expectDrops(() -> log.bounds().lastIndex() - keptRounds / 2);
        }
        for (int round = 1; round <= 120; round++) {
            world.fill(1, Arrays.copyOf(names, Math.min(2 * round, names.length)));
            for (String name : names) {
                PartitionLog log = world.log(name);
                log.segments().stream()
                        .map(LogSegment::firstIndex)
                        .filter(first -> first <= log.bounds().lastIndex() - keptRounds)
                        .forEach(log::dropPrefix);
            }
            world.reclaim();
            world.clock().advance(Duration.ofHours(1));
            world.reclaim();
        }

        long written = Arrays.stream(names)
                .mapToLong(name -> world.log(name).bounds().endOffset() * World.VALUE_BYTES)
                .sum();
        StorageFigures stats = world.storage().engine().stats();
        assertTrue(stats.rewrittenBytes() < written / 20, stats + " for " + written);
        assertTrue(world.bytesOnDisk() < 2 * stats.liveBytes(), stats.toString());
    }

    @Test
    void aSparedFileIsRewrittenWhenItsRetentionIsRaised() throws IOException {
        world.log("a").expectDrops(() -> Long.MAX_VALUE);
        world.fill(200, "a", "b");
        world.delete("b");
        world.clock().advance(Duration.ofDays(1));
        world.reclaim();
        assertTrue(world.folder().files().contains(1));

        world.log("a").expectDrops(() -> 0);
        world.clock().advance(ExpiryForecast.MAX_AGE);
        world.reclaim();
        assertFalse(world.folder().files().contains(1));
    }

    @Test
    void expiringFilesAreSparedOnlyWithinTheLiveBytesAndTheFreeSpace() {
        RewritePolicy policy = new RewritePolicy(1000, _ -> true);
        List<FileUsage> halfDead = List.of(new FileUsage(1, 1000, 500, 0, 1, Instant.EPOCH));
        List<FileUsage> mostlyDead = List.of(new FileUsage(1, 1000, 400, 0, 1, Instant.EPOCH));
        assertEquals(List.of(), policy.wanted(halfDead, _ -> true, 100_000, Instant.EPOCH));
        assertEquals(halfDead, policy.wanted(halfDead, _ -> true, 700, Instant.EPOCH));
        assertEquals(mostlyDead, policy.wanted(mostlyDead, _ -> true, 100_000, Instant.EPOCH));
    }

    @Test
    void aSliceKeepsItsFilesUntilItIsClosed() throws IOException {
        world.fill(200, "a", "b");
        try (LogSlice slice = world.log("a").read(0, 10, Integer.MAX_VALUE)) {
            world.delete("b");
            world.reclaim();
            assertTrue(world.folder().files().contains(1));
            assertEquals(World.value("a", 9), Batches.values(slice).getLast());
        }
        world.reclaim();
        assertFalse(world.folder().files().contains(1));
    }

    @Test
    void aFileThatWasCopiedButNotDeletedDoesNoHarm() throws IOException {
        world.fill(200, "a", "b");
        byte[] first = Files.readAllBytes(world.folder().file(1));
        world.delete("b");
        world.reclaim();
        world.kill();
        Files.write(world.folder().file(1), first, StandardOpenOption.CREATE_NEW);
        world.startAgain();
        assertEquals(200, world.check("a"));
        world.reclaim();
        assertFalse(world.folder().files().contains(1));
        assertEquals(200, world.check("a"));
    }

    @Test
    void theOutputOfARunningCompactionIsLive() {
        world.fill(4000, "a");
        PartitionLog log = world.log("a");
        assertTrue(log.rewrite(1, log.segments().getLast().firstIndex() - 1, batch -> {
            if (batch.baseOffset() % 500 == 0) {
                world.fill(200, "other");
                world.delete("other");
                world.reclaim();
            }
            return Optional.of(batch);
        }));
        world.reclaim();
        assertEquals(4000, world.check("a"));
    }

    @Test
    void readersNeverMissAnEntryThatIsBeingMoved() throws InterruptedException, ExecutionException {
        world.fill(1, "kept");
        PartitionLog kept = world.log("kept");
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<?> reader = threads.submit(() -> {
                while (!done.get()) {
                    long last = kept.bounds().lastIndex();
                    assertTrue(EntryVerifier.read(kept, Math.max(1, last - 10), last, 1 << 20)
                                    .nextIndex()
                            > last);
                }
            });
            try {
                for (int round = 0; round < 25 && !reader.isDone(); round++) {
                    world.fill(2, "kept");
                    world.fill(150, "busy");
                    world.delete("busy");
                    world.clock().advance(RewritePolicy.SETTLED);
                    world.reclaim();
                }
            } finally {
                done.set(true);
            }
            reader.get();
        }
    }

    @Test
    void filesThatAreCompletedDuringARewriteKeepTheirEntries() {
        world.fill(20, "kept");
        world.fill(600, "busy");
        world.delete("busy");
        AtomicInteger looks = new AtomicInteger();
        // The survey takes two looks, and the rewriting begins with the third. From the fourth, a survey is due, and
        // the rewriting is not over.
        world.storage().engine().reclaimer().measureTimeBy(() -> {
            int look = looks.incrementAndGet();
            if (look == 4) {
                world.fill(20, "kept");
                world.fill(600, "busy");
                world.delete("busy");
            }
            return TimeUnit.SECONDS.toNanos(look < 3 ? 0 : look == 3 ? 3 : 6);
        });
        world.reclaim();
        assertTrue(looks.get() > 4);
        assertEquals(40, world.check("kept"));
    }

    @Test
    void theFilesOfManyStartsAreMerged() throws IOException {
        for (int start = 0; start < 20; start++) {
            world.fill(10, "a");
            world.close();
            world.startAgain();
        }
        world.reclaim();
        assertTrue(world.folder().files().size() < 8, world.folder().files().toString());
        assertEquals(200, world.check("a"));
    }

    @Test
    void aRebuildOfTheIndexTellsHowManyFilesAreLeft(@TempDir Path empty) throws IOException {
        world.fill(400, "a");
        world.close();
        Checkpoint checkpoint =
                new CheckpointFiles(directory).read((_, _) -> {}).orElseThrow();
        RocksSettings settings = RocksSettings.of(world.context().settings());
        OffsetIndex.Options options = new OffsetIndex.Options(empty, settings, checkpoint.salt(), false);
        try (SharedFiles files = new SharedFiles(world.folder(), settings, checkpoint);
                OffsetIndex index =
                        OffsetIndex.open(options, files, new Health(_ -> {}), Runnable::run, checkpoint.file())) {
            assertEquals(3, index.unindexedFiles());
            index.start();
            assertEquals(0, index.unindexedFiles());
        }
    }

    @Test
    void aRewriteFitsTheFreeSpaceAndGainsSomething() {
        List<FileUsage> files = List.of(
                new FileUsage(1, 1000, 300, 0, 1, Instant.EPOCH), new FileUsage(2, 1000, 100, 0, 1, Instant.EPOCH));

        assertEquals(files.reversed(), choose(files, 800));
        assertEquals(List.of(files.getLast()), choose(files, 700));
        assertEquals(List.of(), choose(files, 100));
        assertEquals(List.of(files.getLast()), choose(files, 120));
        List<FileUsage> withLiveFile = List.of(files.getFirst(), new FileUsage(-1, 40, 40, 0, 1, Instant.EPOCH));
        assertEquals(List.of(), choose(withLiveFile, 100));
    }

    @Test
    void aFewDeletedBytesAreFreedBeforeTheDiskIsFullAndOneFileAtATime() {
        List<FileUsage> files = IntStream.range(0, 1000)
                .mapToObj(file -> new FileUsage(file, 1000, 990, 10, 1, Instant.EPOCH))
                .toList();
        assertEquals(List.of(), choose(files, 11_000));
        assertEquals(List.of(files.getFirst()), choose(files, 9_000));
    }

    @Test
    void smallFilesAreMergedOnlyUpToTheBatchesOfOneFile() {
        assertEquals(10, choose(smallFiles(1), 100_000).size());
        assertEquals(
                4, choose(smallFiles(SharedLog.MAX_ROWS_OF_FILE / 4), 100_000).size());
        assertEquals(List.of(), choose(smallFiles(SharedLog.MAX_ROWS_OF_FILE), 100_000));
    }

    private static List<FileUsage> smallFiles(long rows) {
        return IntStream.range(0, 20)
                .mapToObj(file -> new FileUsage(file, 100, 100, 0, rows, Instant.EPOCH))
                .toList();
    }

    private static List<FileUsage> choose(List<FileUsage> files, long freeBytes) {
        RewritePolicy policy = new RewritePolicy(1000, _ -> false);
        return policy.fitting(policy.wanted(files, _ -> true, freeBytes, Instant.EPOCH), freeBytes);
    }
}

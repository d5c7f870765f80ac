package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads during a rebuild that the test advances file by file. */
final class IndexRebuildTest {
    private static final int RECORDS = 400;

    @TempDir
    Path directory;

    /** The storage's files and index, without a thread. */
    private final class Rebuild implements AutoCloseable {
        final Health health = new Health(_ -> {});
        final Places places;
        final OffsetIndex index;
        final LogReader reader;

        Rebuild() throws IOException {
            StorageDirectory storage = new StorageDirectory(directory);
            Checkpoint checkpoint = storage.checkpoints().read((_, _) -> {}).orElseThrow();
            RocksSettings settings = RocksSettings.of(SteppedProvider.settings("1GiB"));
            SharedFiles files = new SharedFiles(storage.folder(), settings, checkpoint);
            index = OffsetIndex.open(
                    new OffsetIndex.Options(storage.index(), settings, checkpoint.salt(), false),
                    files,
                    health,
                    _ -> {},
                    checkpoint.file());
            places = new Places(
                    new RecentChunks(), index, files, LogTail.NONE, new ReadAhead(storage.folder(), (_, _) -> {}));
            reader = new LogReader(checkpoint.logs()::getFirst, places);
        }

        /** Whether a record is found. If it is, it must be correct. */
        boolean serves(long offset) {
            try (LogSlice slice = IndexWaits.refuse(() -> reader.read(offset, RECORDS, 1))) {
                assertEquals(
                        World.value("a", offset),
                        RecordBatch.at(slice.toBuffer()).records().getFirst().valueText());
                assertEquals(
                        offset,
                        IndexWaits.refuse(() -> reader.entryAtTime(1000 + offset))
                                .orElseThrow()
                                .baseOffset());
                return true;
            } catch (NotIndexedException _) {
                return false;
            }
        }

        void advanceTo(int filesLeft) {
            while (index.unindexedFiles() > filesLeft) {
                var _ = index.catchUp();
            }
        }

        @Override
        public void close() {
            health.close();
            places.readAhead().close();
            index.close();
            places.files().close();
        }
    }

    @BeforeEach
    void loseTheIndex() throws IOException {
        try (World world = new World(directory, "16KiB")) {
            world.fill(RECORDS / 2, "a", "b");
            world.delete("b");
            world.reclaim();
            world.fill(RECORDS / 2, "a");
            assertTrue(LogFolder.isMoved(world.folder().files().first()));
        }
        Indexes.delete(new StorageDirectory(directory).index());
    }

    @Test
    void theNewestRecordsAreServedFirstAndNoRecordIsMisread() throws IOException {
        try (Rebuild rebuild = new Rebuild()) {
            assertFalse(rebuild.serves(RECORDS - 1));
            long served = 0;
            while (rebuild.index.unindexedFiles() > 3) {
                assertTrue(rebuild.index.catchUp());
                assertTrue(rebuild.serves(RECORDS - 1));
                long now = LongStream.range(0, RECORDS).filter(rebuild::serves).count();
                assertTrue(now > served && now < RECORDS, now + " after " + served);
                served = now;
            }
            rebuild.advanceTo(0);
            assertTrue(LongStream.range(0, RECORDS).allMatch(rebuild::serves));
        }
    }

    @Test
    void aWaitingReaderGoesOnWhenItsFileIsIndexed() throws Exception {
        try (Rebuild rebuild = new Rebuild()) {
            CompletableFuture<Long> read = CompletableFuture.supplyAsync(
                    () -> rebuild.reader.entryAtIndex(RECORDS).orElseThrow().baseOffset());
            assertTrue(rebuild.index.catchUp());
            assertEquals(RECORDS - 1, read.get(30, TimeUnit.SECONDS));
        }
    }

    @Test
    void anIncompleteIndexListsAndRetiresNoFile() throws IOException {
        try (Rebuild rebuild = new Rebuild()) {
            rebuild.advanceTo(3);
            Set<Integer> files = rebuild.places.files().all();
            assertThrows(
                    NotIndexedException.class, () -> IndexWaits.refuse(() -> rebuild.index.read(IndexDatabase::files)));
            assertFalse(rebuild.index.replace(rebuild.index.generation(), files, List::of, () -> {}));
            assertEquals(files, rebuild.places.files().all());
        }
    }

    @Test
    void aRestartGoesOnWhereTheRebuildWas() throws IOException {
        try (Rebuild rebuild = new Rebuild()) {
            rebuild.advanceTo(3);
        }
        try (Rebuild rebuild = new Rebuild()) {
            assertEquals(3, rebuild.index.unindexedFiles());
            assertTrue(rebuild.serves(RECORDS - 1));
        }
        try (World world = new World(directory, "16KiB")) {
            world.reclaim();
            assertEquals(RECORDS, world.check("a"));
        }
    }
}

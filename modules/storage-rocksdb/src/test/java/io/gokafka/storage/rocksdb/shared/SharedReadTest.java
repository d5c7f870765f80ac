package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.LogSlice;
import io.gokafka.tck.storage.Batches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading and sending entries from their files. */
class SharedReadTest {
    @TempDir
    Path directory;

    /** Accepts few bytes at a time, like a socket with a full buffer. */
    private record Slow(ByteArrayOutputStream taken, Random random) implements WritableByteChannel {
        @Override
        public int write(ByteBuffer bytes) {
            byte[] some = new byte[Math.min(bytes.remaining(), random.nextInt(90_000))];
            bytes.get(some);
            taken.writeBytes(some);
            return some.length;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    @Test
    void largeAndSmallBatchesAmongOtherLogsArriveWholeInAnyPortions(@TempDir Path out) throws IOException {
        Random random = new Random(1);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        try (World world = new World(directory, "256KiB")) {
            for (int index = 1; index <= 600; index++) {
                ByteBuffer batch = Batches.ofSize(1, 100 + random.nextInt(random.nextInt(8) == 0 ? 100_000 : 1000));
                world.log("a").append(index, List.of(batch));
                Channels.newChannel(expected).write(batch.duplicate());
                IntStream.range(0, random.nextInt(10)).forEach(_ -> world.append("b"));
            }
            try (LogSlice slice = world.log("a").readEntries(1, 600, Integer.MAX_VALUE);
                    FileChannel file = Disk.create(out.resolve("sent"))) {
                Slow slow = new Slow(new ByteArrayOutputStream(), random);
                for (WritableByteChannel target : List.of(file, slow)) {
                    for (long at = 0; at < slice.size(); ) {
                        at += slice.transferTo(at, random.nextInt(200_000), target);
                    }
                }
                assertEquals(ByteBuffer.wrap(expected.toByteArray()), slice.toBuffer());
                assertArrayEquals(expected.toByteArray(), slow.taken().toByteArray());
                assertArrayEquals(expected.toByteArray(), Files.readAllBytes(out.resolve("sent")));
            }
        }
    }

    @Test
    void aReaderOfOldEntriesHasItsNextEntriesReadAhead() throws IOException, InterruptedException {
        try (World world = new World(directory, "1MiB")) {
            world.fill(3000, "a", "b", "c");
            world.log("a").read(0, Long.MAX_VALUE, 16 << 10).close();
            long later = Place.position(world.placeOf("a", 200));
            assertTrue(world.nextAdvice().stream()
                    .anyMatch(range -> range.position() <= later && later < range.position() + range.length()));
            PageCache.willNeed(world.folder().file(1), List.of(new PageCache.Range(0, 4096)));
        }
    }

    @Test
    void smallEntriesOfManyLogsAreSortedOnceInAPause() throws IOException {
        try (World world = new World(directory, "64MiB")) {
            List<String> names =
                    IntStream.range(0, 20).mapToObj(log -> "log" + log).toList();
            IntStream.range(0, 700).forEach(_ -> names.forEach(world::append));
            assertTrue(world.placeOf("log3", 11) - world.placeOf("log3", 10) > 20 * World.VALUE_BYTES);

            world.storage().engine().reclaimer().rollInPause();
            assertEquals(Set.of(1), world.folder().files());
            world.storage().engine().reclaimer().rollInPause();
            world.reclaim();
            world.reclaim();
            assertEquals(Set.of(-1, 2), world.folder().files());
            assertTrue(world.placeOf("log3", 11) - world.placeOf("log3", 10) < 2 * World.VALUE_BYTES);
            try (LogSlice slice = world.log("log3").read(5, 400, 1 << 20)) {
                assertEquals(
                        LongStream.range(5, 400)
                                .mapToObj(offset -> World.value("log3", offset))
                                .toList(),
                        Run.batchesIn(slice.toBuffer()).stream()
                                .map(batch -> batch.records().getFirst().valueText())
                                .toList());
            }
            world.kill();
            world.startAgain();
            assertEquals(700, world.check("log3"));
            world.kill();
            assertEquals(Map.of(), world.verify());
        }
    }

    @Test
    void largeEntriesAndEntriesOfFewLogsAreNotSorted() {
        assertTrue(isScattered(100, 230));
        assertFalse(isScattered(100, 4_000));
        assertFalse(isScattered(2, 230));
    }

    private static boolean isScattered(int logs, int entryBytes) {
        List<ChunkSummary> chunks = IntStream.range(0, 200)
                .mapToObj(i -> new ChunkSummary(i % logs, i, 1, 1 + Chunk.MAX_ROWS, Chunk.MAX_ROWS * entryBytes))
                .toList();
        return SortPolicy.isScattered(
                1, chunks.stream().mapToLong(ChunkSummary::storedBytes).sum(), chunks);
    }
}

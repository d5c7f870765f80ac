package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.Vote;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import io.gokafka.tck.storage.InspectionRules;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corruption affects only the logs whose bytes it hits. */
@Tag("slow")
class SharedDamageTest {
    /** From the start of a frame with one batch to the record's value. */
    private static final int BEFORE_VALUE = Run.OVERHEAD + RecordBatch.HEADER_SIZE + 8;

    @TempDir
    Path directory;

    private World world;

    @BeforeEach
    void open() {
        world = new World(directory, "16KiB");
        world.fill(100, "a", "b", "c");
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void deleteFrameLists() throws IOException {
        for (int file : world.folder().frameLists()) {
            Files.delete(world.folder().frameList(file));
        }
    }

    /** The indexes among the first hundred that a salvage does not return. */
    private List<Long> lost(String name) {
        try (StorageInspection inspection =
                new RocksStorageProvider().inspectToSalvage(world.context()).orElseThrow()) {
            InspectionRules.Salvaged salvaged = new InspectionRules.Salvaged();
            LogId id = new LogId(name);
            if (inspection.keptAside().containsKey(id)) {
                inspection.salvageAside(id, salvaged);
            } else {
                assertThrows(CorruptLogException.class, () -> inspection.open(id));
                inspection.salvage(id, salvaged);
            }
            return LongStream.rangeClosed(1, 100)
                    .boxed()
                    .filter(index -> !salvaged.indexes().contains(index))
                    .toList();
        }
    }

    private void assertOnlyDamaged(String name) {
        assertEquals(Set.of(name), world.verify().keySet());
        for (int start = 0; start < 2; start++) {
            world.startAgain();
            assertThrows(CorruptLogException.class, () -> world.check(name));
            Stream.of("a", "b", "c")
                    .filter(other -> !other.equals(name))
                    .forEach(other -> assertEquals(100, world.check(other)));
            world.close();
        }
    }

    @Test
    void aFlippedRecordInAnOldFileIsFoundByItsReaders() throws IOException {
        world.close();
        world.overwrite(world.placeOf("b", 10), 1);
        Finding finding = Objects.requireNonNull(world.verify().get("b")).getFirst();
        assertEquals(OptionalLong.of(10), finding.offset());
        assertEquals(Optional.of(world.folder().file(1)), finding.file());
        assertOnlyDamaged("b");
    }

    @Test
    void aSyncedFrameThatIsLostAfterTheCheckpointIsNoTornWrite() throws IOException {
        world.kill();
        world.overwrite(world.placeOf("c", 99) - BEFORE_VALUE, BEFORE_VALUE + World.VALUE_BYTES);
        assertOnlyDamaged("c");
    }

    @Test
    void laterFramesProveASyncWhenThePowerHasTakenTheFrameList() throws IOException {
        world.kill();
        deleteFrameLists();
        world.overwrite(world.placeOf("b", 98), 1);
        assertOnlyDamaged("b");
    }

    @Test
    void aLostFrameOfAnUnknownLogRefusesTheStartAndChangesNothing() throws IOException {
        world.kill();
        deleteFrameLists();
        long place = world.placeOf("b", 98);
        world.overwrite(place - BEFORE_VALUE, BEFORE_VALUE);
        byte[] before = Files.readAllBytes(world.folder().file(Place.file(place)));
        assertThrows(CorruptLogException.class, world::startAgain);
        assertEquals(List.of(99L), lost("b"));
        assertEquals(List.of(), lost("a"));
        assertArrayEquals(before, Files.readAllBytes(world.folder().file(Place.file(place))));
    }

    @Test
    void aLostVoteOrCreationMakesItsLogDamagedAndNotNew() throws IOException {
        world.close();
        world.startAgain();
        world.fill(1, "new");
        world.store("a").votes().store(new Vote(5, Optional.empty()));
        world.kill();
        Files.write(world.folder().file(world.folder().files().last()), new byte[0]);
        world.startAgain();
        assertThrows(CorruptLogException.class, () -> world.store("new"));
        assertThrows(CorruptLogException.class, () -> world.store("a"));
        assertEquals(100, world.check("b"));
    }

    @Test
    void theRecordsOfADamagedLogStayUntilTheyAreDiscarded() throws IOException {
        world.kill();
        world.overwrite(world.placeOf("c", 98), 1);
        world.startAgain();
        for (String name : List.of("a", "b")) {
            world.storage().delete(new LogId(name));
        }
        world.reclaim();
        assertTrue(LogFolder.isMoved(Place.file(world.placeOf("c", 0))));
        assertTrue(world.folder().files().contains(Place.file(world.placeOf("c", 99))));
        world.storage().setAside(new LogId("c"));
        world.kill();
        assertEquals(List.of(99L), lost("c"));
        world.startAgain();
        world.reclaim();
        assertTrue(world.folder().files().contains(Place.file(world.placeOf("c", 0))));
        world.storage().discardAside(new LogId("c"));
        world.reclaim();
        assertEquals(1, world.folder().files().size());
        assertEquals(0, world.check("c"));
    }

    @Test
    void aMissingFileCostsItsLogsUntilItIsBack() throws IOException {
        world.fill(100, "d");
        world.close();
        Path file = world.folder().file(Place.file(world.placeOf("d", 60)));
        Path away = Files.move(file, directory.resolve("away"));
        assertOnlyDamaged("d");
        Files.move(away, file);
        world.startAgain();
        assertEquals(100, world.check("d"));
    }

    @Test
    void aMissingOrCutFileHealsAlthoughTheIndexWasRebuiltWithoutIt() throws IOException {
        world.delete("b");
        world.delete("c");
        for (int number = 1; number <= 2; number++) {
            world.close();
            Path file = world.folder().file(number);
            byte[] whole = Files.readAllBytes(file);
            if (number == 1) {
                Files.delete(file);
            } else {
                Files.write(file, Arrays.copyOf(whole, whole.length / 2));
            }
            Indexes.delete(directory.resolve("index"));
            world.startAgain();
            assertThrows(CorruptLogException.class, () -> world.check("a"));
            world.close();
            assertTrue(lost("a").size() < 20);
            Files.write(file, whole);
            world.startAgain();
            assertEquals(100, world.check("a"));
        }
    }

    @Test
    void aCutFileHealsAfterItsRestWasMoved() throws IOException {
        world.delete("b");
        world.delete("c");
        world.close();
        Path file = world.folder().file(2);
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        Indexes.delete(directory.resolve("index"));
        world.startAgain();
        world.reclaim();
        world.close();
        assertFalse(Files.exists(file));
        Files.write(file, whole);
        world.startAgain();
        world.reclaim();
        assertEquals(100, world.check("a"));
    }

    @Test
    void theNewestFileMayComeBackAfterACrash() throws IOException {
        world.kill();
        Path file = world.folder().file(world.folder().files().last());
        Path away = Files.move(file, directory.resolve("away"));
        assertThrows(CorruptLogException.class, world::startAgain);
        Files.move(away, file);
        world.startAgain();
        assertEquals(100, world.check("c"));
    }

    @Test
    void aCutFileCostsTheLogsBeyondTheCut() throws IOException {
        world.close();
        long place = world.placeOf("c", 99);
        try (FileChannel file = FileChannel.open(world.folder().file(Place.file(place)), StandardOpenOption.WRITE)) {
            file.truncate(Place.position(place));
        }
        assertOnlyDamaged("c");
    }

    @Test
    void theEmptyFileAfterAStopMayBeMissingButNotTheFileAfterACrash() throws IOException {
        world.close();
        Files.delete(world.folder().file(world.folder().files().last()));
        world.startAgain();
        world.fill(1, "a");
        assertEquals(101, world.check("a"));
        world.kill();
        deleteFrameLists();
        Files.delete(world.folder().file(world.folder().files().last()));
        assertThrows(CorruptLogException.class, world::startAgain);
    }

    @Test
    void oneCopyOfTheCheckpointIsEnough() throws IOException {
        List<Path> copies = new CheckpointFiles(directory).copies();
        for (Path copy : copies) {
            world.kill();
            Files.writeString(copy, "not a checkpoint");
            assertEquals(Set.of(""), world.verify().keySet());
            world.startAgain();
            assertEquals(100, world.check("a"));
        }
        world.close();
        for (Path copy : copies) {
            Files.delete(copy);
        }
        assertThrows(CorruptLogException.class, world::startAgain);
    }

    @Test
    void anyDamageOfTheIndexCostsNothing() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 30; round++) {
            world.close();
            List<Path> files = Disk.list(directory.resolve("index")).stream()
                    .filter(file -> file.getFileName().toString().matches("CURRENT|MANIFEST.*|.*sst"))
                    .sorted()
                    .toList();
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            int at = random.nextInt(bytes.length);
            switch (round % 3) {
                case 0 -> Files.delete(file);
                case 1 -> Files.write(file, Arrays.copyOf(bytes, at));
                default -> {
                    bytes[at] ^= (byte) (1 << random.nextInt(8));
                    Files.write(file, bytes);
                }
            }
            world.startAgain();
            world.fill(1, "a");
            assertEquals(101 + round, world.check("a"));
            assertEquals(100, world.check("b"));
        }
        assertEquals(List.of(), world.failures());
    }

    @Test
    void aDamagedBlockOfTheIndexIsRepairedWhileTheLogsAreInUse() throws IOException {
        world.fill(3000, "a");
        world.close();
        world.startAgain();
        for (Path table : Disk.list(directory.resolve("index"))) {
            if (table.toString().endsWith(".sst")) {
                try (FileChannel file = FileChannel.open(table, StandardOpenOption.WRITE)) {
                    Disk.write(file, ByteBuffer.allocate(100), file.size() / 2);
                }
            }
        }
        assertEquals(3100, world.check("a"));
        assertEquals(100, world.check("b"));
        assertTrue(world.storage().engine().index().firstDamage().isPresent());
        assertEquals(List.of(), world.failures());
    }

    @Test
    void theIndexOfAnotherStorageIsNotBelieved(@TempDir Path elsewhere) throws IOException {
        try (World other = new World(elsewhere, "16KiB")) {
            other.fill(50, "c", "a");
        }
        world.close();
        Indexes.delete(directory.resolve("index"));
        Indexes.copyStorage(elsewhere.resolve("index"), directory.resolve("index"));
        world.startAgain();
        world.reclaim();
        assertEquals(100, world.check("a"));
    }

    @Test
    void theCheckpointOfAnotherStorageIsRefusedAndDeletesNothing(@TempDir Path elsewhere) throws IOException {
        world.close();
        long bytes = world.bytesOnDisk();
        for (int rounds : new int[] {1, 500}) {
            try (World other = new World(elsewhere, "16KiB")) {
                other.fill(rounds, "c");
            }
            for (Path copy : new CheckpointFiles(directory).copies()) {
                Files.copy(elsewhere.resolve(copy.getFileName()), copy, StandardCopyOption.REPLACE_EXISTING);
                StorageException refused = assertThrows(StorageException.class, world::startAgain);
                assertTrue(
                        String.valueOf(refused.getMessage()).contains("belong to different brokers"),
                        refused.getMessage());
                assertEquals(bytes, world.bytesOnDisk());
            }
        }
    }

    @Test
    void damagedRecordsAreNotCopiedAndTheirFileStays() throws IOException {
        world.overwrite(world.placeOf("a", 1) + 20, 1);
        world.delete("b");
        world.delete("c");
        world.reclaim();
        assertEquals(1, Place.file(world.placeOf("a", 1)));
        assertTrue(LogFolder.isMoved(Place.file(world.placeOf("a", 20))));
        world.log("a").dropPrefix(world.log("a").segments().get(1).firstIndex());
        world.reclaim();
        assertFalse(world.folder().files().contains(1));
        assertTrue(world.check("a") > 0);
    }
}

package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.Shortage;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full disk, a failing disk, and interrupts. */
class SharedFaultsTest {
    private volatile Faults faults = Faults.NONE;
    private FaultyDisk disk;
    private World world;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        disk = FaultyDisk.open(directory, FaultyDisk.Options.NONE.withoutSyncs().withFaults(() -> faults));
        world = new World(disk.root(), "16KiB");
        world.fill(50, "a", "b");
    }

    @AfterEach
    void close() throws IOException {
        world.kill();
        disk.close();
    }

    private void closeFailedLogs() {
        for (String name : List.of("a", "b")) {
            assertThrows(StorageException.class, () -> world.closeLog(name));
        }
    }

    @Test
    void aFullDiskFailsAllLogsOnceAndTheyGoOnWhenThereIsSpace() {
        faults = Faults.whenFull();
        StorageException full = assertThrows(StorageException.class, () -> world.fill(100, "a"));
        long durable = world.log("a").bounds().durableIndex();
        assertEquals(Optional.of(Shortage.SPACE), Shortage.of(full));
        assertEquals(
                Optional.of(Shortage.SPACE),
                Shortage.of(assertThrows(StorageException.class, () -> world.append("b"))));
        closeFailedLogs();
        assertEquals(
                Optional.of(Shortage.SPACE), Shortage.of(assertThrows(StorageException.class, () -> world.store("a"))));

        faults = Faults.NONE;
        assertTrue(world.check("a") >= durable);
        world.fill(50, "b");
        assertEquals(100, world.check("b"));
        assertEquals(1, world.failures().size());
    }

    @Test
    void aFailedSyncAcknowledgesNothingAndStaysForGood() {
        world.append("a");
        world.append("b");
        BegunSync shared = world.log("b").beginSharedSync().orElseThrow();
        faults = Faults.whenSyncFails();
        assertThrows(StorageException.class, world.log("a")::sync);
        faults = Faults.NONE;
        assertThrows(StorageException.class, shared::await);
        assertEquals(50, world.log("b").bounds().durableIndex());
        closeFailedLogs();
        assertThrows(StorageException.class, () -> world.store("a"));
    }

    @Test
    void aRewriteThatFindsTheDiskFullFailsNoLog() throws IOException {
        world.delete("b");
        faults = Faults.whenFull();
        assertThrows(StorageException.class, world::reclaim);
        faults = Faults.NONE;
        assertEquals(List.of(), world.failures());
        world.reclaim();
        assertEquals(50, world.check("a"));
        assertFalse(world.folder().files().contains(1));
    }

    @Test
    void aFileThatCouldNotBeReadForTheIndexIsKept() throws IOException {
        world.close();
        Indexes.delete(new StorageDirectory(disk.root()).index());
        faults = Faults.whenReadFails();
        assertThrows(CorruptLogException.class, world::startAgain);
        assertFalse(IndexedFile.scan(world.folder(), 1, 0).isReadable());
        faults = Faults.NONE;
        world.startAgain();
        assertEquals(50, world.check("a"));
    }

    @Test
    void aFileWithAnUnreadablePartIsKeptInPlaceOfItsDeletion() throws IOException {
        byte[] first = Files.readAllBytes(world.folder().file(1));
        world.folder().keepWhenDeleted(1);
        world.delete("a");
        world.delete("b");
        world.reclaim();
        assertFalse(world.folder().files().contains(1));
        assertArrayEquals(first, Files.readAllBytes(world.folder().kept(1)));
    }

    @Test
    void anInterruptedThreadFailsNoLog(@TempDir Path plain) {
        try (World real = new World(plain, "16KiB")) {
            for (int round = 0; round < 100; round++) {
                Thread.currentThread().interrupt();
                real.fill(1, "a");
                assertEquals(round + 1, real.log("a").bounds().durableIndex());
                assertTrue(Thread.interrupted());
            }
            assertEquals(100, real.check("a"));
            assertEquals(List.of(), real.failures());
        }
    }
}

package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageException;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kernel reports a failed write to only one fsync, so the storage must pass the error on to everyone who relies on those bytes. */
class FailedSyncTest {
    @TempDir
    Path root;

    /** Applies to the next disk operation only. */
    private final AtomicReference<Supplier<Faults>> next = new AtomicReference<>(FailedSyncTest::noFaults);

    private FaultyDisk disk;

    @BeforeEach
    void prepare() throws IOException {
        disk = FaultyDisk.open(
                root,
                FaultyDisk.Options.NONE.withFaults(
                        () -> next.getAndSet(FailedSyncTest::noFaults).get()));
    }

    @AfterEach
    void close() throws IOException {
        disk.close();
    }

    @Test
    void aSyncBesideOneThatFailsFailsToo() {
        try (FileStorage storage = new LogFiles(disk.root()).open()) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.SMALL_SEGMENTS);
            LogFiles.fill(store, 1, 2);
            FutureTask<Long> beside = new FutureTask<>(store.log()::sync);
            next.set(() -> {
                runUntilItWaits(beside);
                return Faults.whenSyncFails();
            });
            // It begins a new segment, and syncs the full one before.
            assertThrows(StorageException.class, () -> store.log().append(3, List.of(Batches.ofSize(1, 500))));
            ExecutionException told = assertThrows(ExecutionException.class, beside::get);
            assertInstanceOf(StorageException.class, told.getCause());
            assertEquals(0, store.log().bounds().durableIndex());
            assertThrows(StorageException.class, store::close);
        }
    }

    private static Faults noFaults() {
        return Faults.NONE;
    }

    /** Also returns if the task ends. */
    private static void runUntilItWaits(Runnable task) {
        Thread thread = Thread.ofPlatform().start(task);
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    @Test
    void aFileThatCouldNotBeSyncedToMakeRoomIsNeverSynced() throws IOException {
        FilePool pool = new FilePool(10);
        List<IOException> told = new ArrayList<>();
        Path path = Files.createFile(disk.root().resolve("file"));
        PooledFile file = new PooledFile(pool, path, Set.of(StandardOpenOption.WRITE), told::add);
        file.written();
        file.use(channel -> channel.write(ByteBuffer.allocate(10), 0));

        next.set(Faults::whenSyncFails);
        assertFalse(file.closeIfIdle());
        assertEquals(1, told.size());
        assertTrue(file.closeIfIdle(), "there is nothing more to learn from it");
        assertEquals(0, pool.openFiles());
        assertThrows(IOException.class, file::sync);
        file.retire();
    }

    @Test
    void aFileThatIsGivenUpBeforeItIsClosedToMakeRoomFailsNothing() throws IOException {
        FilePool pool = new FilePool(10);
        List<IOException> told = new ArrayList<>();
        Path path = Files.createFile(disk.root().resolve("file"));
        PooledFile file = new PooledFile(pool, path, Set.of(StandardOpenOption.WRITE), told::add);
        file.written();
        file.use(channel -> channel.write(ByteBuffer.allocate(10), 0));
        file.retire();
        assertFalse(file.closeIfIdle());
        assertEquals(List.of(), told);
    }

    @Test
    void whatWasWrittenBesideASyncIsSyncedToMakeRoom() throws IOException {
        FilePool pool = new FilePool(1);
        List<IOException> told = new ArrayList<>();
        SegmentInfo info = SegmentInfo.empty(1, 1, 0);
        Files.createFile(disk.root().resolve(info.fileName()));
        Segment segment = new Segment(disk.root(), info, pool, told::add);
        next.set(() -> {
            assertDoesNotThrow(segment::sync); // before anything is written
            return Faults.NONE;
        });
        segment.write(ByteBuffer.allocate(10), 0);

        next.set(Faults::whenSyncFails);
        segment.hold(); // for which another file has to be closed
        assertEquals(1, told.size());
        segment.reading().release();
        segment.close();
    }
}

package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Which callers share a file system sync, and which fsync on their own. */
class BulkSyncTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
    private volatile boolean isQuick = true;
    private volatile Runnable duringSync = () -> {};
    private volatile IntConsumer beforeSync = _ -> {};
    private volatile boolean fails;

    private final FileSystemSync fileSystem = new FileSystemSync() {
        @Override
        public boolean isQuick() {
            return isQuick;
        }

        @Override
        public Executor executor() {
            return due::add;
        }

        @Override
        public void awaitTurn(int served) {
            beforeSync.accept(served);
        }

        @Override
        public void sync() throws IOException {
            duringSync.run();
            events.add("sync");
            if (fails) {
                throw new IOException("Input/output error");
            }
        }
    };

    /** Returns once the change is done or is waiting for a sync. */
    private Thread change(BulkSync syncs, String name) {
        Thread thread = Thread.ofPlatform().start(() -> {
            try {
                syncs.durably(() -> events.add(name), () -> events.add(name + " alone"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        Await.until(name + " waits or is done", () -> !thread.isAlive() || thread.getState() == Thread.State.WAITING);
        return thread;
    }

    private void runNextSync(Thread... served) throws InterruptedException {
        due.take().run();
        for (Thread thread : served) {
            thread.join();
        }
    }

    @Test
    void allWhoWaitShareOneSync() throws InterruptedException {
        BulkSync syncs = new BulkSync(_ -> true, fileSystem);
        runNextSync(change(syncs, "a"), change(syncs, "b"), change(syncs, "c"));
        assertEquals(List.of("a", "b", "c", "sync"), events);
    }

    @Test
    void whoComesWhileASyncAwaitsItsTurnIsServedByIt() throws InterruptedException {
        BulkSync syncs = new BulkSync(_ -> true, fileSystem);
        List<Thread> late = new CopyOnWriteArrayList<>();
        beforeSync = _ -> late.add(change(syncs, "b"));
        runNextSync(change(syncs, "a"));
        assertTrue(due.isEmpty());
        late.getFirst().join();
        beforeSync = served -> events.add(served + " were served");
        runNextSync(change(syncs, "c"));
        assertEquals(List.of("a", "b", "sync", "c", "2 were served", "sync"), events);
    }

    @Test
    void theMoreWereServedTheLaterTheNextSyncBegins() {
        assertEquals(0, LinuxSync.gapNanos(0));
        assertEquals(0, LinuxSync.gapNanos(1), "one log after the other is not held up");
        assertEquals(6_000_000, LinuxSync.gapNanos(4));
        assertEquals(50_000_000, LinuxSync.gapNanos(10_000));
    }

    @Test
    void whoWritesDuringASyncWaitsForTheNext() throws InterruptedException {
        BulkSync syncs = new BulkSync(_ -> true, fileSystem);
        List<Thread> late = new CopyOnWriteArrayList<>();
        duringSync = () -> late.add(change(syncs, "b"));
        runNextSync(change(syncs, "a"));
        assertEquals(1, due.size());

        duringSync = () -> {};
        runNextSync(late.getFirst());
        assertEquals(List.of("a", "b", "sync", "sync"), events);
    }

    /** The failed sync may have consumed the error for b's write, so the next one would succeed. */
    @Test
    void afterAFailureAllWriteAgainOnTheirOwn() throws InterruptedException {
        BulkSync syncs = new BulkSync(_ -> true, fileSystem);
        List<Thread> late = new CopyOnWriteArrayList<>();
        duringSync = () -> late.add(change(syncs, "b"));
        fails = true;
        runNextSync(change(syncs, "a"));

        duringSync = () -> {};
        fails = false;
        runNextSync(late.getFirst());
        assertFalse(change(syncs, "c").isAlive(), "c waits for no sync");
        assertEquals(List.of("a", "b", "sync", "a alone", "b alone", "c alone"), events);
    }

    @Test
    void fewSyncAloneAndSoDoAllWhileMuchElseIsToBeWritten() throws InterruptedException {
        change(new BulkSync(_ -> false, fileSystem), "a").join();
        isQuick = false;
        change(new BulkSync(_ -> true, fileSystem), "b").join();
        assertEquals(List.of("a alone", "b alone"), events);
    }

    @Test
    void onlyLinuxThatReportsFailedWritesIsTrusted() {
        assertFalse(LinuxSync.reportsFailedWrites("Linux", "5.10.0-28-amd64"));
        assertFalse(LinuxSync.reportsFailedWrites("Linux", "5.16.20"));
        assertTrue(LinuxSync.reportsFailedWrites("Linux", "5.17.0"));
        assertTrue(LinuxSync.reportsFailedWrites("Linux", "6.1.0"));
        assertFalse(LinuxSync.reportsFailedWrites("Linux", "5.4.0-150-generic"));
        assertFalse(LinuxSync.reportsFailedWrites("Linux", "4.18.0-553.el8"));
        assertFalse(LinuxSync.reportsFailedWrites("Mac OS X", "15.1"));
    }

    @Test
    void whatOthersHaveLeftToWriteCounts() {
        assertTrue(LinuxSync.hasLittleToWrite("Cached:  9000000 kB\nDirty:   1204 kB\nWriteback:  0 kB\n"));
        assertFalse(LinuxSync.hasLittleToWrite("Dirty:   100000 kB\nWriteback:  100000 kB\n"));
        assertFalse(LinuxSync.hasLittleToWrite("Cached:  1 kB\n"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSystemsAnswersArrive(@TempDir Path folder) throws IOException {
        NativeDirectory directory = new NativeDirectory(folder);
        try {
            directory.syncFileSystem();
        } finally {
            directory.close();
        }
        assertThrows(IOException.class, () -> new NativeDirectory(folder.resolve("missing")));
    }
}

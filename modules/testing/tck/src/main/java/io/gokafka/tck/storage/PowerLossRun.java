package io.gokafka.tck.storage;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.faultydisk.Faults;
import io.gokafka.faultydisk.FaultyDisk;
import io.gokafka.faultydisk.Killer;
import io.gokafka.faultydisk.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * A seeded run of one replica, which repeats some operations, a kill in the middle of one, and a power loss. At some point syncs may start
 * to fail, and the first failed operation is then the process's last.
 */
final class PowerLossRun {
    private static final int OPERATIONS = 40;

    private final StorageProvider provider;
    private final Settings settings;
    private final Runnable atEndOfProcess;
    private final Path data;
    private final Path journal;
    private final ManualClock clock = new ManualClock();
    private final Random random;
    private final LogConfig config;
    private final Operations operations;
    private final Expectation expected = new Expectation();
    private Choice choice;
    private Faults faults = Faults.NONE;

    private interface Choice {
        Operation next(Replica now, Supplier<List<Long>> pieces);
    }

    /** @param root an empty directory */
    PowerLossRun(StorageProvider provider, Settings settings, Runnable atEndOfProcess, Path root, long seed)
            throws IOException {
        this.provider = provider;
        this.settings = settings;
        this.atEndOfProcess = atEndOfProcess;
        this.data = Files.createDirectory(root.resolve("data"));
        this.journal = root.resolve("journal");
        this.random = new Random(seed);
        this.config = new LogConfig(random.nextBoolean() ? 1000 : 20_000, Duration.ofDays(7));
        this.operations = new Operations(StorageFixture.LOG, config, random);
        this.choice = operations::next;
    }

    /** Restricts the run to appends and compactions. */
    PowerLossRun compacting() {
        choice = operations::nextOfCompaction;
        return this;
    }

    /**
     * Runs some operations, kills the process at a step, loses all or a seeded part of the unsynced data, and checks the result.
     *
     * @return whether the process was killed before it completed all operations
     */
    boolean crashAt(int step, int count, boolean loseAll) throws IOException {
        return told(() -> {
            boolean ended = live(new Killer(step), count, false);
            losePower(loseAll);
            check();
            return ended;
        });
    }

    /** Runs operations with one or more random crashes, and checks the result. */
    void crash() throws IOException {
        told(() -> {
            live(new Killer(random.nextInt(random.nextBoolean() ? 60 : 600)), OPERATIONS, true);
            if (random.nextInt(3) == 0 || (faults.failSync() && random.nextBoolean())) {
                // Only the process died. The next one inherits the page cache, much of which is not on disk.
                live(new Killer(random.nextInt(200)), random.nextInt(5), true);
            }
            losePower(random.nextInt(4) == 0);
            if (random.nextInt(3) == 0) {
                live(new Killer(random.nextInt(40)), 0, true);
                losePower(random.nextInt(4) == 0);
            }
            check();
            return true;
        });
    }

    private interface Part {
        boolean run() throws IOException;
    }

    private boolean told(Part part) throws IOException {
        try {
            return part.run();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nafter\n  " + expected, e);
        }
    }

    private void losePower(boolean all) throws IOException {
        expected.note(
                "power loss: " + (all ? PowerLoss.loseAll(journal) : PowerLoss.apply(journal, random.nextLong())));
    }

    /** Returns whether the process was killed before it completed all operations. */
    private boolean live(Killer killer, int count, boolean syncsMayFail) throws IOException {
        faults = Faults.NONE;
        FaultyDisk.Options options = FaultyDisk.Options.NONE
                .withJournal(journal)
                .withFaults(() -> faults)
                .withoutSyncs()
                .withSteps(killer);
        try (FaultyDisk disk = FaultyDisk.open(data, options)) {
            Storage storage = provider.open(new StorageContext(disk.root(), settings, clock));
            ReplicaStore store = storage.open(StorageFixture.LOG, config);
            expected.settle(Replica.of(store));
            for (int i = 0; i < count; i++) {
                if (syncsMayFail && random.nextInt(60) == 0) {
                    faults = Faults.whenSyncFails();
                }
                clock.advance(Duration.ofMillis(random.nextInt(700)));
                ReplicaStore open = store;
                Operation operation = choice.next(expected.now(), () -> Operations.pieces(storage, open));
                expected.begin(operation);
                store = operation.run(storage, store);
                expected.done();
            }
            // Not closed, to simulate the death of the process.
            killer.kill();
            return false;
        } catch (Killer.Killed e) {
            expected.ended();
        } catch (StorageException e) {
            if (!faults.failSync() && !wasKilled(e)) {
                throw e;
            }
            expected.ended();
        } finally {
            atEndOfProcess.run();
        }
        return true;
    }

    /** A storage with a background thread may rethrow the exception that killed it. */
    static boolean wasKilled(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Killer.Killed) {
                return true;
            }
        }
        return false;
    }

    private void check() throws IOException {
        try (FaultyDisk disk = FaultyDisk.open(data, FaultyDisk.Options.NONE.withoutSyncs());
                Storage storage = provider.open(new StorageContext(disk.root(), settings, clock))) {
            ReplicaStore store = storage.open(StorageFixture.LOG, config);
            expected.settle(Replica.of(store));
            if (random.nextBoolean()) {
                // Otherwise the next startup would follow a clean shutdown.
                Operation append = operations.append(expected.now());
                expected.begin(append);
                append.run(storage, store);
                expected.done();
            }
        }
        expected.begin(new Operation("close", expected.now().synced(), (_, store) -> store));
        expected.done();
    }
}

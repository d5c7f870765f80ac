package io.gokafka.tck.storage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what a storage keeps when the power fails at any moment. A log must have all durable entries, then possibly some later ones, in
 * order and complete, and nothing else. Votes, snapshots, compactions and other changes to the log must be atomic.
 *
 * <p>The storage must do all its I/O through {@link java.nio.file.Files} and {@link java.nio.channels.FileChannel}, on paths resolved from
 * its directory, which is on a {@link io.gokafka.faultydisk.FaultyDisk}. That disk drops unsynced data, tears writes, and reorders changes
 * to files and names. Unsupported operations ({@code APPEND}, memory mapping, renames into another directory) throw {@link
 * UnsupportedOperationException}. For a storage with native I/O, use {@link KillContract} instead.
 *
 * <pre>{@code
 * class MyPowerLossTest extends PowerLossContract {
 *     @Override
 *     protected StorageProvider provider() {
 *         return new MyStorageProvider();
 *     }
 * }
 * }</pre>
 *
 * <p>The seed determines a run. {@code -Dtck.lives=3000} sets the number of runs, and {@code -Dtck.first=17} the first seed.
 */
public abstract class PowerLossContract {
    private static final int LIVES = Integer.getInteger("tck.lives", 150);
    private static final int FIRST = Integer.getInteger("tck.first", 1);
    private static final int CRASHES_OF_A_LIFE = 3;
    private static final int SHORT_LIVES = 4;
    private static final int OPERATIONS_OF_A_SHORT_LIFE = 8;
    private static final int OPERATIONS_OF_A_COMPACTION = 14;

    @TempDir(factory = MemoryFolders.class)
    Path folder;

    /** For subclasses. */
    protected PowerLossContract() {}

    /** The storage under test; called once for each run. */
    protected abstract StorageProvider provider();

    /** The storage's settings. Override this to make rare cases frequent. */
    protected Settings settings() {
        return Settings.defaults();
    }

    /**
     * Called after the storage's process has ended and before the power fails. A storage that changes files outside the faulty disk, such
     * as a native index, must stop doing so here, and must not write through the faulty disk any more.
     */
    protected void processHasEnded() {}

    private PowerLossRun newRun(Path root, int seed) throws IOException {
        return new PowerLossRun(provider(), settings(), this::processHasEnded, root, seed);
    }

    /** Long runs with many crashes at random moments. */
    @Test
    public void whatWasSyncedIsThereAndNothingElseThanWhatWasAppended() throws IOException {
        for (int seed = FIRST; seed < FIRST + LIVES; seed++) {
            Path root = Files.createDirectory(folder.resolve("seed" + seed));
            PowerLossRun run = newRun(root, seed);
            for (int i = 0; i < CRASHES_OF_A_LIFE; i++) {
                try {
                    run.crash();
                } catch (AssertionError e) {
                    throw new AssertionError("seed " + seed + ", crash " + i + ", " + e.getMessage(), e);
                }
            }
            deleteTree(root);
        }
    }

    /**
     * After a power loss, corrupted bytes from the last fsync look like a torn write. A replica that drops them must report the corruption or
     * be {@linkplain io.gokafka.api.storage.Vote#inDoubt in doubt}, because otherwise it could outvote an intact one.
     */
    @Test
    public void corruptionOfSyncedBytesIsNeverSilent() throws IOException {
        int noticed = 0;
        for (int seed = FIRST; seed < FIRST + LIVES; seed++) {
            Path root = Files.createDirectory(folder.resolve("seed" + seed));
            try {
                CorruptionRun run = new CorruptionRun(provider(), settings(), this::processHasEnded, root, seed);
                noticed += run.run() == CorruptionRun.Outcome.INTACT ? 0 : 1;
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ", " + e.getMessage(), e);
            }
            deleteTree(root);
        }
        assertTrue(noticed >= LIVES / 4, "only " + noticed + " corruptions hit data that matters");
    }

    /** Short runs, each killed at every step: before and after each write, sync and directory change. */
    @Test
    @Tag("long")
    public void noStepOfAShortLifeIsOneToBeKilledAt() throws IOException {
        endAtEveryStep(this::newRun, OPERATIONS_OF_A_SHORT_LIFE);
    }

    /** Runs that append and compact, each killed at every step. */
    @Test
    @Tag("long")
    public void noStepOfACompactionIsOneToBeKilledAt() throws IOException {
        endAtEveryStep((root, seed) -> newRun(root, seed).compacting(), OPERATIONS_OF_A_COMPACTION);
    }

    private interface Life {
        PowerLossRun of(Path root, int seed) throws IOException;
    }

    private void endAtEveryStep(Life life, int operations) throws IOException {
        for (int seed = FIRST; seed < FIRST + SHORT_LIVES; seed++) {
            boolean ended = true;
            for (int step = 0; ended; step++) {
                boolean lostAll = crashAt(life, seed, step, operations, true);
                ended = crashAt(life, seed, step, operations, false) || lostAll;
            }
        }
    }

    private boolean crashAt(Life life, int seed, int step, int operations, boolean loseAll) throws IOException {
        Path root = Files.createDirectory(folder.resolve("step"));
        try {
            return life.of(root, seed).crashAt(step, operations, loseAll);
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed + ", step " + step + ", " + e.getMessage(), e);
        } finally {
            deleteTree(root);
        }
    }

    private static void deleteTree(Path path) throws IOException {
        List<Path> all;
        try (Stream<Path> tree = Files.walk(path)) {
            all = tree.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) {
            Files.delete(each);
        }
    }
}

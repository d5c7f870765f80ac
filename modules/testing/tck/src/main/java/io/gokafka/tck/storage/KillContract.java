package io.gokafka.tck.storage;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what a storage keeps when its process is repeatedly killed (SIGKILL) while several logs are changing. It demands the same as {@link
 * PowerLossContract}, but uses a real process and the real disk, so it also suits storages with native I/O. It cannot detect a missing
 * fsync, because the page cache outlives the process.
 *
 * <p>The process is a JVM with the test's class path and module path. It creates its own instance of the provider's class, which must be
 * public and have a public no-argument constructor, as the SPI requires.
 *
 * <pre>{@code
 * class MyKillTest extends KillContract {
 *     @Override
 *     protected StorageProvider provider() {
 *         return new MyStorageProvider();
 *     }
 * }
 * }</pre>
 *
 * <p>The seed determines the operations, but not the timing of the kills. {@code -Dtck.kills=100} sets the number of kills, and {@code
 * -Dtck.first=17} the first seed.
 */
public abstract class KillContract {
    private static final int KILLS = Integer.getInteger("tck.kills", 8);
    private static final int FIRST = Integer.getInteger("tck.first", 1);
    private static final int MAX_OPERATIONS = 400;

    @TempDir
    Path directory;

    /** For subclasses. */
    protected KillContract() {}

    /** The storage under test. */
    protected abstract StorageProvider provider();

    /** The storage's settings. Override this to make rare cases frequent. */
    protected Settings settings() {
        return Settings.defaults();
    }

    /** A killed process leaves every operation that it reported as done, and none that it had not started. */
    @Test
    public void whatWasReportedIsThereAfterEveryKill() throws IOException, InterruptedException {
        KilledRun run = new KilledRun(provider(), settings(), directory);
        Random random = new Random(FIRST);
        for (int seed = FIRST; seed < FIRST + KILLS; seed++) {
            try {
                run.live(seed, 1 + random.nextInt(MAX_OPERATIONS));
                run.check();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("life " + seed + ", " + e.getMessage(), e);
            }
        }
    }
}

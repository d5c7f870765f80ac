package io.gokafka.tck.storage;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * All rules of the storage SPI. To test a storage, extend this class:
 *
 * <pre>{@code
 * class MyStorageTest extends StorageContract {
 *     @Override
 *     protected StorageProvider provider() {
 *         return new MyStorageProvider();
 *     }
 * }
 * }</pre>
 */
public abstract class StorageContract
        implements AppendRules,
                ReadRules,
                EntryRules,
                NoOffsetRules,
                TermRules,
                TruncateRules,
                DropRules,
                HoleRules,
                RewriteRules,
                TransactionRules,
                ReopenRules,
                VoteAndSnapshotRules,
                StorageRules,
                ConcurrencyRules,
                SegmentRules,
                InspectionRules,
                RandomRules {
    @TempDir
    Path root;

    private StorageFixture world;

    /** For subclasses. */
    protected StorageContract() {}

    /** The storage under test; called once for each test. */
    protected abstract StorageProvider provider();

    /** The storage's settings. Override this to make rare cases frequent. */
    protected Settings settings() {
        return Settings.defaults();
    }

    /**
     * Fills a new directory with what a crash at this moment would leave. The default copies all files, as if the process were killed.
     * Override this for a storage that keeps its state elsewhere.
     */
    protected void copyAsAfterCrash(Path from, Path to) throws IOException {
        List<Path> paths;
        try (Stream<Path> tree = Files.walk(from)) {
            paths = tree.toList();
        }
        for (Path path : paths) {
            Files.copy(path, to.resolve(from.relativize(path)));
        }
    }

    /** The path by which the storage reaches a test's empty directory. A subclass may return a path of another file system. */
    protected Path mount(Path directory) {
        return directory;
    }

    /** Opens the test's fixture. */
    @BeforeEach
    void openWorld() {
        world = new StorageFixture(provider(), mount(root), settings(), this::copyAsAfterCrash);
    }

    /** Closes the test's fixture. */
    @AfterEach
    void closeWorld() {
        world.close();
    }

    @Override
    public final StorageFixture world() {
        return world;
    }
}

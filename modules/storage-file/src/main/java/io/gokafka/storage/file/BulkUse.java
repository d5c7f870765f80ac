package io.gokafka.storage.file;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * When a {@link BulkSync} is used.
 *
 * @param fewest how many changes have to come within a second
 * @param fileSystem gives what syncs all below a directory
 */
record BulkUse(int fewest, Function<Path, FileSystemSync> fileSystem) {
    /** When there is enough to share: a few logs sync their own files sooner. */
    static final BulkUse WHEN_SHARED = new BulkUse(64, LinuxSync::of);

    BulkSync in(Path directory, InstantSource clock) {
        return new BulkSync(new BurstDetector(fewest, clock)::count, fileSystem.apply(directory));
    }
}

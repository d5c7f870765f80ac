package io.gokafka.launcher.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The directories of test clusters. If a cluster is not closed, its directory is deleted when the JVM exits. Its brokers keep running
 * meanwhile, because a test's shutdown hooks, such as Spring's, may still be closing their clients.
 *
 * <p>Thread-safe.
 */
final class TemporaryDirectories {
    private static final System.Logger LOG = System.getLogger(TemporaryDirectories.class.getName());

    /** A running broker may create or delete a file during an attempt. */
    private static final int ATTEMPTS = 5;

    private final Set<Path> folders = ConcurrentHashMap.newKeySet();

    TemporaryDirectories() {
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform()
                        .name("gokafka-test-cleanup")
                        .unstarted(() -> folders.forEach(this::delete)));
    }

    Path create() throws IOException {
        Path folder = Files.createTempDirectory("gokafka-test-");
        folders.add(folder);
        return folder;
    }

    void delete(Path folder) {
        for (int attempt = 1; attempt <= ATTEMPTS && Files.exists(folder); attempt++) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException | UncheckedIOException e) {
                if (attempt == ATTEMPTS) {
                    LOG.log(System.Logger.Level.WARNING, "Failed to delete {0}: {1}", folder, e);
                }
            }
        }
        folders.remove(folder);
    }
}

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
 * The folders of test clusters. The folder of a cluster that was not closed is deleted when the JVM ends. Its brokers are not stopped for that:
 * the shutdown hooks of a test, such as Spring's, still close their clients then.
 *
 * <p>Threading: safe for use by several threads.
 */
final class TemporaryFolders {
    private static final System.Logger LOG = System.getLogger(TemporaryFolders.class.getName());

    /** A broker that runs may create or delete a file during an attempt. */
    private static final int ATTEMPTS = 5;

    private final Set<Path> folders = ConcurrentHashMap.newKeySet();

    TemporaryFolders() {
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

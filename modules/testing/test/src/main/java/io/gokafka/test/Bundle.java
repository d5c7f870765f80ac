package io.gokafka.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Files that an artifact carries as resources, so that the artifact puts no class on the class path. The files are unpacked once for each
 * version, into a cache that all JVMs of a user share.
 *
 * <p>The first line of the {@code index} resource is a digest of all files. Each further line is {@code SIZE MODE PATH}, where the mode
 * {@code x} marks a program. modules/testing/test-broker/pack.sh writes the index.
 */
final class Bundle {
    static final String CACHE_PROPERTY = "gokafka.test.cache";

    private static final String RESOURCES = "META-INF/gokafka-test/";
    private static final Duration KEPT_UNUSED = Duration.ofDays(7);

    private record Entry(long size, boolean isProgram, String path) {}

    private final ClassLoader loader;
    private final String name;
    private final String digest;
    private final List<Entry> entries = new ArrayList<>();

    private Bundle(ClassLoader loader, String name, List<String> index) {
        this.loader = loader;
        this.name = name;
        digest = index.get(0);
        for (String line : index.subList(1, index.size())) {
            String[] words = line.split(" ", 3);
            entries.add(new Entry(Long.parseLong(words[0]), words[1].equals("x"), words[2]));
        }
    }

    static Optional<Bundle> find(String name) {
        return find(name, Bundle.class.getClassLoader());
    }

    static Optional<Bundle> find(String name, ClassLoader loader) {
        try (InputStream index = loader.getResourceAsStream(RESOURCES + name + "/index")) {
            return index == null
                    ? Optional.empty()
                    : Optional.of(new Bundle(
                            loader,
                            name,
                            new String(index.readAllBytes(), UTF_8).lines().toList()));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read artifact gokafka-test-" + name + ": " + e, e);
        }
    }

    /** Returns the directory with the files. Without a usable cache, this is a temporary directory that is deleted when the JVM exits. */
    Path unpack() {
        String chosen = System.getProperty(CACHE_PROPERTY, "");
        try {
            return chosen.isEmpty() ? unpackIntoUsualPlace() : unpackInto(Path.of(chosen));
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot unpack the test broker: " + e + "; set the system property " + CACHE_PROPERTY
                            + " to a writable directory with 250 MB free",
                    e);
        }
    }

    private Path unpackIntoUsualPlace() throws IOException {
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path cache = caches.isEmpty() ? Path.of(System.getProperty("user.home", ""), ".cache") : Path.of(caches);
        IOException problem = new IOException("the user has no home directory");
        if (cache.isAbsolute()) { // a container user's home directory may be "?"
            try {
                return unpackInto(cache.resolve("gokafka-test"));
            } catch (IOException e) {
                problem = e;
            }
        }
        System.getLogger(Bundle.class.getName()).log(System.Logger.Level.DEBUG, "No cache available: {0}", problem);
        Path temporary = Files.createTempDirectory("gokafka-test-");
        Path folder = unpackInto(temporary);
        // Not done in a shutdown hook, because the test's own hooks may still use a broker, which then loads classes.
        try (Stream<Path> files = Files.walk(temporary)) {
            files.forEach(file -> file.toFile().deleteOnExit());
        }
        return folder;
    }

    /**
     * Each file is renamed into place when complete, so several JVMs can unpack at the same time, and a missing or truncated file is
     * replaced.
     */
    Path unpackInto(Path cache) throws IOException {
        Path folder = cache.toAbsolutePath().resolve(name + "-" + digest);
        boolean isNew = !Files.isDirectory(folder);
        Files.createDirectories(folder);
        for (Entry entry : entries) {
            Path file = folder.resolve(entry.path());
            if (!isWhole(entry, file)) {
                write(entry, folder);
            }
        }
        // A cache that came with a container image may be read-only.
        if (folder.toFile().setLastModified(System.currentTimeMillis()) && isNew) {
            deleteUnused(cache);
        }
        return folder;
    }

    private static boolean isWhole(Entry entry, Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) == entry.size();
    }

    private void write(Entry entry, Path folder) throws IOException {
        Path file = folder.resolve(entry.path());
        // Not next to the file, because a module directory must contain nothing else.
        Path part = Files.createTempFile(folder, "part", null);
        try (InputStream bytes = loader.getResourceAsStream(RESOURCES + name + "/" + entry.path())) {
            if (bytes == null || Files.copy(bytes, part, StandardCopyOption.REPLACE_EXISTING) != entry.size()) {
                throw new IOException("artifact gokafka-test-" + name + " is corrupt at " + entry.path());
            }
            if (entry.isProgram() && !part.toFile().setExecutable(true, false)) {
                throw new IOException("cannot make " + file + " executable");
            }
            Files.createDirectories(file.resolveSibling(""));
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            // Windows does not replace a file that another JVM has unpacked and opened meanwhile.
            if (!isWhole(entry, file)) {
                throw e;
            }
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Deletes the other versions of this bundle that no JVM has asked for in a week. */
    private void deleteUnused(Path cache) throws IOException {
        long limit = Instant.now().minus(KEPT_UNUSED).toEpochMilli();
        try (Stream<Path> folders = Files.list(cache)) {
            folders.filter(folder -> String.valueOf(folder.getFileName()).matches(name + "-[0-9a-f]{16}"))
                    .filter(folder -> folder.toFile().lastModified() < limit)
                    .forEach(Folders::delete);
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }
}

package io.gokafka.storage.rocksdb.common;

import io.gokafka.api.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library. In the runtime image it sits next to RocksDB's jar, so startup needs no temporary directory. Otherwise
 * this class extracts it from the jar, because RocksDB's own extraction leaks 17 MB whenever the process is killed.
 */
public final class NativeLibrary {
    /** Guarded by the class. */
    private static boolean loaded;

    private NativeLibrary() {}

    /**
     * Loads the library once. Thread-safe.
     *
     * @throws StorageException if the library is missing, or does not load on this platform
     */
    public static synchronized void load() {
        if (loaded) {
            return;
        }
        try {
            Optional<Path> folder = folderOfJar().filter(found -> Files.isRegularFile(libraryIn(found)));
            if (folder.isPresent()) {
                loadInstalled(folder.get());
            } else {
                loadFromJar();
            }
            loaded = true;
        } catch (IOException | LinkageError | RuntimeException e) {
            throw new StorageException(
                    "cannot load the RocksDB native library (" + e + "). It requires libstdc++"
                            + " and, when loaded from a jar, a java.io.tmpdir that is writable and not mounted noexec",
                    e);
        }
    }

    private static Optional<Path> folderOfJar() {
        CodeSource source = RocksDB.class.getProtectionDomain().getCodeSource();
        URL jar = source == null ? null : source.getLocation();
        try {
            return jar != null && jar.getProtocol().equals("file")
                    ? Optional.ofNullable(Path.of(jar.toURI()).getParent())
                    : Optional.empty();
        } catch (URISyntaxException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** RocksDB expects a different file name in a directory than in its jar. */
    private static Path libraryIn(Path folder) {
        return folder.resolve(Environment.getJniLibraryFileName("rocksdbjni"));
    }

    private static void loadInstalled(Path folder) {
        try {
            RocksDB.loadLibrary(List.of(folder.toString()));
        } catch (UnsatisfiedLinkError e) {
            // The directory may be mounted noexec, or another class loader may already have loaded the file.
            try (InputStream library = Files.newInputStream(libraryIn(folder))) {
                loadCopy(library);
            } catch (IOException | UnsatisfiedLinkError ofCopy) {
                e.addSuppressed(ofCopy);
                throw e;
            }
        }
    }

    private static void loadFromJar() throws IOException {
        ClassLoader loader = RocksDB.class.getClassLoader();
        try (InputStream library =
                loader == null ? null : loader.getResourceAsStream(Environment.getJniLibraryFileName("rocksdb"))) {
            if (library == null) {
                loadFromLibraryPath();
            } else {
                loadCopy(library);
            }
        }
    }

    /** After a failure, RocksDB's own search would make each later call wait for 10 s, and then report a timeout. */
    @SuppressWarnings("restricted")
    private static void loadFromLibraryPath() {
        try {
            System.loadLibrary(Environment.getSharedLibraryName("rocksdb"));
        } catch (UnsatisfiedLinkError _) {
            System.loadLibrary(Environment.getJniLibraryName("rocksdb"));
        }
        RocksDB.loadLibrary();
    }

    private static void loadCopy(InputStream library) throws IOException {
        Path folder = Files.createTempDirectory("gokafka-rocksdb").toAbsolutePath();
        try {
            Files.copy(library, libraryIn(folder));
            RocksDB.loadLibrary(List.of(folder.toString()));
        } finally {
            Files.deleteIfExists(libraryIn(folder)); // a loaded library needs no name
            Files.delete(folder);
        }
    }
}

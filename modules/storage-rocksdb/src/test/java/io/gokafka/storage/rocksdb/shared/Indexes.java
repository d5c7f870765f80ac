package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;

/** Operations on an index directory. */
final class Indexes {
    private Indexes() {}

    static void delete(Path index) {
        try {
            Disk.empty(index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies a storage as a kill would leave it. */
    static void copyStorage(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : Disk.list(from)) {
            Path copy = to.resolve(file.getFileName().toString());
            if (file.endsWith("index") && Files.isDirectory(file)) {
                copyAtOneInstant(file, copy);
            } else if (Files.isDirectory(file)) {
                copyStorage(file, copy);
            } else {
                try {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                } catch (NoSuchFileException e) {
                    if (!from.endsWith("index") && !file.endsWith("reserve")) {
                        throw e;
                    }
                }
            }
        }
    }

    /** RocksDB replaces tables in the background. A copy that overlaps this has a manifest without its tables, which no crash leaves. */
    private static void copyAtOneInstant(Path index, Path copy) throws IOException {
        Set<Path> before;
        do {
            before = Set.copyOf(Disk.list(index));
            for (Path stale : Disk.list(Files.createDirectories(copy))) {
                Files.delete(stale);
            }
            copyStorage(index, copy);
        } while (!before.equals(Set.copyOf(Disk.list(index))));
    }
}

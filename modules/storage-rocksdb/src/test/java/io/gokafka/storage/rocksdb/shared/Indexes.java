package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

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

    /** Copies a storage as a kill would leave it. A concurrent RocksDB compaction may leave the copied index corrupt. */
    static void copyStorage(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : Disk.list(from)) {
            Path copy = to.resolve(file.getFileName().toString());
            if (Files.isDirectory(file)) {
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
}

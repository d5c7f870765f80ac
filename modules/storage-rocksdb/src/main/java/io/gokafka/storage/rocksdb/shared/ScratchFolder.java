package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directory in which an inspection keeps its own index. */
final class ScratchFolder {
    private static final String PREFIX = "gokafka-index";

    private ScratchFolder() {}

    /** Creates the directory in the system's temporary directory, or else next to the storage directory. The caller deletes it. */
    static Path create(Path storage) throws IOException {
        try {
            return Files.createTempDirectory(PREFIX);
        } catch (IOException ofTemporary) {
            try {
                return Files.createTempDirectory(storage.toAbsolutePath().resolveSibling("."), PREFIX);
            } catch (IOException e) {
                throw new IOException(
                        "cannot create a directory for the temporary index (" + ofTemporary + "; " + e
                                + "): specify a writable directory with GOKAFKA_JVM_OPTS=-Djava.io.tmpdir=DIR",
                        e);
            }
        }
    }
}

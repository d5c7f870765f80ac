package io.gokafka.broker.datadir;

import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code default-storage}: the storage plugin that the cluster gives to new data directories. The founders decide, and each later
 * member learns the name when it joins. The file names no cluster ID, so that a fork and a recovery keep the default.
 */
public final class DefaultStorageFile {
    /** The default storage of a directory without the file, whose cluster predates it. */
    public static final String FALLBACK = "file";

    private static final String NAME = "default-storage";

    private DefaultStorageFile() {}

    /** The name of the cluster's default storage. */
    public static String read(DataDirectory directory) {
        Path file = directory.path().resolve(NAME);
        try {
            return Files.notExists(file)
                    ? FALLBACK
                    : new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot read " + file + ": " + FileErrors.explain(e), e);
        }
    }

    /** Call this before storing the identity. Durable on return. */
    public static void write(DataDirectory directory, String storage) {
        if (!read(directory).equals(storage)) {
            IdentityFile.replace(directory.path().resolve(NAME), storage + "\n");
        }
    }
}

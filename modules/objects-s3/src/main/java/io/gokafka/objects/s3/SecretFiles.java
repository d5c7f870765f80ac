package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the small files that hold keys, tokens and passwords. */
final class SecretFiles {
    private static final int MAX_BYTES = 64 << 10;

    private SecretFiles() {}

    /** Throws {@link ObjectStoreException}, with a message that names {@code what}. */
    static String read(String what, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw ObjectStoreException.refused(
                    "cannot read " + what + " " + file + ": check that it exists and is readable on every broker");
        }
    }
}

package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.common.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the small files that hold keys, tokens and passwords. */
final class SecretFiles {

    private SecretFiles() {}

    /** Throws {@link ObjectStoreException}, with a message that names {@code what}. */
    static String read(String what, Path file) {
        try {
            return TextFiles.read(file);
        } catch (IOException e) {
            throw ObjectStoreException.refused("cannot read " + what + " " + file
                    + ": check that it exists, is text and is readable on every broker");
        }
    }
}

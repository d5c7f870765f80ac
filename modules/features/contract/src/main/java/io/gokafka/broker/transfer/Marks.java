package io.gokafka.broker.transfer;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.codec.ByteWriter;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Set;

/** Durably records which entries an importer stored, so that it can tell them from an operator's. Thread-safe. */
public interface Marks {

    /** The current marks. Cheap. */
    Set<String> all();

    /**
     * Adds and removes marks. Add a mark before writing its entry, and remove it after deleting the entry. Throws {@link RequestException}.
     */
    void change(Collection<String> added, Collection<String> removed) throws InterruptedException;

    /** A short mark for an entry. Marks are stored, so the same fields must give the same mark in all versions. */
    static String of(ByteWriter fields) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(fields.toBytes());
            return Base64.getEncoder().encodeToString(Arrays.copyOf(digest, 15));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

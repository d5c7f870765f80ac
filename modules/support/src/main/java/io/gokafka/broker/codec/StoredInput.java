package io.gokafka.broker.codec;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;

/** Validation for records and snapshots that are read through a {@link DataInputStream} over a {@link ByteArrayInputStream}. */
public final class StoredInput {
    private StoredInput() {}

    /** Reads the size of a list or an array. Each element takes at least one byte, so a larger size is corruption. */
    public static int count(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available()) {
            throw new IOException("invalid count " + count + " with " + in.available() + " bytes remaining");
        }
        return count;
    }

    /** Reads a length-prefixed array. */
    public static byte[] bytes(DataInputStream in) throws IOException {
        return in.readNBytes(count(in));
    }

    /** Checks that all bytes were read. A count that is too low would otherwise silently drop part of the state. */
    public static void end(DataInputStream in) throws IOException {
        if (in.available() > 0) {
            throw new IOException(in.available() + " unexpected trailing bytes");
        }
    }

    /** The error that stops the replica; {@code what} names the record or snapshot. */
    public static IllegalStateException damaged(String what, Exception cause) {
        String why = cause instanceof EOFException ? "it is truncated" : cause.getMessage();
        return new IllegalStateException("cannot read " + what + ": " + why, cause);
    }
}

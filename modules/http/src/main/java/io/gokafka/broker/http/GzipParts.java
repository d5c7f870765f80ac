package io.gokafka.broker.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Compresses a body part by part. If the body is abandoned, the JDK's cleaner frees the compressor. */
final class GzipParts implements BodyParts {
    private static final int COMPRESSOR_BYTES = 256 << 10;

    private final byte[] first;
    private final BodyParts rest;
    private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
    private @Nullable GZIPOutputStream gzip;

    GzipParts(byte[] first, BodyParts rest) {
        this.first = first;
        this.rest = rest;
    }

    @Override
    public boolean hasNext() {
        return gzip == null || rest.hasNext();
    }

    @Override
    public byte[] next() {
        packed.reset();
        try {
            if (gzip == null) {
                gzip = new GZIPOutputStream(packed, HttpLimits.SMALL_BYTES);
                gzip.write(first);
            } else {
                gzip.write(rest.next());
            }
            if (!rest.hasNext()) {
                gzip.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    @Override
    public long heldBytes() {
        return rest.heldBytes() + first.length + COMPRESSOR_BYTES;
    }
}

package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;

/**
 * The bytes that fill a file ahead of its frames. They derive from the storage's secret salt, so neither a record nor corruption, such as a
 * zeroed sector, looks like them. Padding inside a frame therefore proves that the frame was never completely written.
 *
 * <p>Immutable.
 */
final class Padding {
    private static final int MAX_BYTES = 256 << 10;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(MAX_BYTES + Long.BYTES);

    Padding(long salt) {
        while (bytes.hasRemaining()) {
            bytes.putLong(word(salt));
        }
    }

    /** The value of each aligned {@code long} of the padding. */
    static long word(long salt) {
        return salt ^ 0x676b_7061_6464_696eL;
    }

    /** Padding to write at a position of a file, at most {@code limit} bytes. */
    ByteBuffer at(long position, long limit) {
        return bytes.slice((int) (position % Long.BYTES), (int) Math.min(MAX_BYTES, limit));
    }
}

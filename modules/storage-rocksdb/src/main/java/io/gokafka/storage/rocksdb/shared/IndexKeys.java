package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The keys of the index. All are {@code long log, long segment, byte kind, long value}; the log 0 holds what belongs to no log.
 *
 * <pre>
 * log, segment, INDEX,  the index after a chunk               the chunk
 * log, segment, OFFSET, the offset after a chunk              the index after that chunk
 * log, segment, TIME,   the highest timestamp after a chunk   the index after that chunk
 * 0,   0,       LENGTH,  file                                 the file's length
 * 0,   0,       SUMMARY, file                                 the file's chunks
 * 0,   0,       SALT,    0                                    the salt of the storage that was indexed
 * 0,   0,       GATHERED, file                                a bit for each chunk of the summary that has a copy in a moved file
 * 0,   0,       DELETED_BYTES, 0                              about how many bytes of deleted segments the tables still hold
 * </pre>
 */
final class IndexKeys {
    static final byte[] SALT = key(0, 0, 2, 0);
    static final byte[] DELETED_BYTES = key(0, 0, 4, 0);
    static final byte[] FIRST_LENGTH = key(0, 0, 0, 0);

    private static final int PREFIX = 2 * Long.BYTES + 1;
    private static final int GATHERED = 8;

    /** A segment of which the index has chunks. */
    record SegmentKey(long log, long segment) {
        static final SegmentKey FIRST = new SegmentKey(1, 0);

        static SegmentKey of(byte[] key) {
            ByteBuffer in = ByteBuffer.wrap(key);
            return new SegmentKey(in.getLong(), in.getLong());
        }

        byte[] start() {
            return key(log, segment, 0, 0);
        }

        byte[] end() {
            return key(log, segment + 1, 0, 0);
        }
    }

    private IndexKeys() {}

    static byte[] of(long log, long segment, Chunk.Measure measure, long value) {
        int kind = switch (measure) {
            case INDEX -> 0;
            case OFFSET -> 1;
            case TIME -> 2;
        };
        return key(log, segment, kind, value);
    }

    static byte[] length(int file) {
        return key(0, 0, 0, file);
    }

    static byte[] summary(int file) {
        return key(0, 0, 1, file);
    }

    static byte[] gathered(int file) {
        return key(0, 0, GATHERED, file);
    }

    static long value(byte[] key) {
        return ByteBuffer.wrap(key).getLong(PREFIX);
    }

    /** Whether two keys differ only in their values. */
    static boolean areAlike(byte[] one, byte[] other) {
        return Arrays.equals(one, 0, PREFIX, other, 0, PREFIX);
    }

    private static byte[] key(long log, long segment, int kind, long value) {
        return ByteBuffer.allocate(PREFIX + Long.BYTES)
                .putLong(log)
                .putLong(segment)
                .put((byte) kind)
                .putLong(value)
                .array();
    }
}

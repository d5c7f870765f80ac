package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The bytes before a frame's body.
 *
 * <pre>
 * int header checksum, int "gks" and type, int body length, int body checksum, long log, long synced
 * </pre>
 *
 * <p>The header checksum includes the frame's place and the storage's random salt, so that the search for the next frame after
 * corruption cannot be misled by a record that looks like a frame.
 *
 * @param log the log's number
 * @param length bytes of the body
 * @param checksum CRC-32C of the body; for entries see {@link Run#checksum}
 * @param synced the shared log was durable up to this {@link Place} when the frame was appended
 */
record FrameHeader(FrameType type, long log, int length, int checksum, long synced) {
    static final int SIZE = 32;

    private static final int MAGIC = 0x676b7300;
    private static final int TYPE_MASK = 0xff;
    private static final int TYPE_AT = 4;
    private static final int LENGTH_AT = 8;
    private static final int CHECKSUM_AT = 12;
    private static final int LOG_AT = 16;
    private static final int SYNCED_AT = 24;

    /** The size of the frame in bytes, including its header. */
    long frameSize() {
        return SIZE + (long) length;
    }

    /** Whether a body is the one that was written with this header. */
    boolean matches(ByteBuffer body) {
        return type.hasEntries() ? Run.isWhole(body, checksum) : Checksums.of(body) == checksum;
    }

    ByteBuffer encode(long salt, long place) {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE)
                .putInt(TYPE_AT, MAGIC | type.code())
                .putInt(LENGTH_AT, length)
                .putInt(CHECKSUM_AT, checksum)
                .putLong(LOG_AT, log)
                .putLong(SYNCED_AT, synced);
        return bytes.putInt(0, headerChecksum(bytes, 0, salt, place));
    }

    /** Decodes the header at position {@code at}; empty unless it is a valid header that was written at {@code place}. */
    static Optional<FrameHeader> decode(ByteBuffer bytes, int at, long salt, long place) {
        return decodeUnchecked(bytes, at).filter(_ -> bytes.getInt(at) == headerChecksum(bytes, at, salt, place));
    }

    /** Decodes a header without verifying its checksum, so it also accepts one written with another salt. */
    static Optional<FrameHeader> decodeUnchecked(ByteBuffer bytes, int at) {
        int magic = bytes.getInt(at + TYPE_AT);
        if ((magic & ~TYPE_MASK) != MAGIC || bytes.getInt(at + LENGTH_AT) < 0) {
            return Optional.empty();
        }
        return FrameType.of(magic & TYPE_MASK)
                .map(type -> new FrameHeader(
                        type,
                        bytes.getLong(at + LOG_AT),
                        bytes.getInt(at + LENGTH_AT),
                        bytes.getInt(at + CHECKSUM_AT),
                        bytes.getLong(at + SYNCED_AT)));
    }

    private static int headerChecksum(ByteBuffer bytes, int at, long salt, long place) {
        return Checksums.salted(bytes.slice(at + TYPE_AT, SIZE - TYPE_AT), salt + place);
    }
}

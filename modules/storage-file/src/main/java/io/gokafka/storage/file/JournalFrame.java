package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.common.storage.VoteCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The unit of writing in a {@link Journal}: pieces from several logs, covered by a single checksum.
 *
 * <pre>
 * int magic, int checksum (of everything that follows), int length, long pass
 * then for each piece: short length and text of the log ID, long segment serial, long position in the segment, int size, the bytes
 * </pre>
 *
 * <p>A piece with serial -1 is a {@link JournaledVote}, and its position field holds the serial of the log's last segment. Earlier
 * versions skip it, because no segment has serial -1.
 *
 * <p>A frame is page-aligned and does not share its pages, so a later frame never overwrites data that has been fsynced.
 *
 * <p>Not thread-safe.
 */
final class JournalFrame {
    static final int PAGE = 4096;
    /** The maximum frame size in bytes. */
    static final int LARGEST = WriteBuffers.SIZE;

    private static final int MAGIC = 0x676b6a31; // "gkj1"
    private static final int END_MAGIC = 0x676b6a30; // "gkj0"
    private static final int CHECKSUM = Integer.BYTES;
    private static final int LENGTH = 2 * Integer.BYTES;
    private static final int PASS = 3 * Integer.BYTES;

    /** The size of the header that precedes the first piece. */
    static final int HEADER = PASS + Long.BYTES;

    private static final byte[] ZEROS = new byte[PAGE];
    private static final long NO_SERIAL = 0;
    private static final long OF_A_VOTE = -1;
    private static final int PIECE_HEADER = Short.BYTES + 2 * Long.BYTES + Integer.BYTES;

    /** Receives the pieces of a frame. */
    interface Pieces {
        /**
         * Receives bytes of a log's segment, starting at {@code position}. They belong to the frame and are valid only during the call.
         */
        void take(LogId log, long serial, long position, ByteBuffer bytes) throws IOException;

        /** Receives a log's vote. */
        default void take(LogId log, JournaledVote vote) throws IOException {}
    }

    private final ByteBuffer buffer;

    /** Creates an empty frame in a buffer, whose limit is the frame's maximum size. */
    JournalFrame(ByteBuffer buffer) {
        this.buffer = buffer.position(HEADER);
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /**
     * Reserves space for a byte range of a segment. Both positions must be batch boundaries, and the piece must be {@linkplain Piece#fill
     * filled} before the frame is sealed.
     *
     * @return empty if the frame has no room
     */
    Optional<Piece> reserve(LogId log, Segment segment, long from, long to) {
        int size = Math.toIntExact(to - from);
        if (!beginPiece(log, size)) {
            return Optional.empty();
        }
        int serialAt = buffer.position();
        buffer.putLong(segment.serial()).putLong(from).putInt(size);
        ByteBuffer bytes = buffer.slice(buffer.position(), size);
        buffer.position(buffer.position() + size);
        return Optional.of(new Place(segment, from, serialAt, bytes));
    }

    /**
     * Adds a vote.
     *
     * @return empty if the frame has no room
     */
    Optional<Piece> add(LogId log, JournaledVote vote) {
        byte[] bytes = VoteCodec.encode(vote.vote());
        if (!beginPiece(log, bytes.length)) {
            return Optional.empty();
        }
        buffer.putLong(OF_A_VOTE).putLong(vote.serial()).putInt(bytes.length).put(bytes);
        return Optional.of(() -> true);
    }

    /** Writes the log ID if there is room for a piece of {@code size} bytes. */
    private boolean beginPiece(LogId log, int size) {
        byte[] id = log.value().getBytes(StandardCharsets.UTF_8);
        boolean hasRoom = buffer.remaining() >= PIECE_HEADER + id.length + size;
        if (hasRoom) {
            buffer.putShort((short) id.length).put(id);
        }
        return hasRoom;
    }

    /** A piece with reserved space in a frame. Confined to one thread, which need not be the thread that builds the frame. */
    interface Piece {
        /** Copies in any bytes that are still missing, and returns whether the piece is complete. */
        boolean fill() throws IOException;
    }

    /** A segment piece whose bytes have not been copied in yet. */
    private final class Place implements Piece {
        private final Segment segment;
        private final long from;
        private final int serialAt;
        private final ByteBuffer bytes;

        private Place(Segment segment, long from, int serialAt, ByteBuffer bytes) {
            this.segment = segment;
            this.from = from;
            this.serialAt = serialAt;
            this.bytes = bytes;
        }

        /**
         * Copies the bytes from memory if possible, and otherwise reads them from the segment.
         *
         * @return false if they differ from what was written. The piece then refers to no segment, and an fsync of the segment will reveal
         *     more
         */
        @Override
        public boolean fill() throws IOException {
            boolean filled = false;
            try {
                filled = segment.unsynced().take(from, bytes) || readBack();
                return filled;
            } finally {
                if (!filled) {
                    buffer.putLong(serialAt, NO_SERIAL);
                }
            }
        }

        private boolean readBack() throws IOException {
            segment.readBack(bytes, from);
            return isWhole(bytes.rewind());
        }
    }

    private static boolean isWhole(ByteBuffer batches) {
        try {
            for (RecordBatch batch : RecordBatches.in(batches)) {
                if (!batch.crcMatches()) {
                    return false;
                }
            }
            return true;
        } catch (InvalidBatchException e) {
            return false;
        }
    }

    /** The frame's size in bytes, rounded up to whole pages. */
    int size() {
        return inPages(buffer.position());
    }

    /** Rounds a length in bytes up to whole pages. */
    static int inPages(int length) {
        return (length + PAGE - 1) / PAGE * PAGE;
    }

    /** Finishes the frame and returns its pages, ready to be written. */
    ByteBuffer seal(long pass) {
        int length = buffer.position();
        buffer.putInt(0, MAGIC).putInt(LENGTH, length).putLong(PASS, pass);
        buffer.putInt(CHECKSUM, checksum(buffer, length));
        return buffer.put(ZEROS, 0, size() - length).flip();
    }

    /**
     * The mark on the page after a pass's last frame. The next frame overwrites it, so finding it proves that no fsynced frame was there.
     */
    static ByteBuffer endMark(long pass) {
        return ByteBuffer.allocate(HEADER).putInt(0, END_MAGIC).putLong(PASS, pass);
    }

    private static int checksum(ByteBuffer buffer, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(LENGTH, length - LENGTH));
        return (int) crc.getValue();
    }

    /** The length that a frame's first page declares; empty if no frame starts on that page. */
    static Optional<Integer> length(ByteBuffer page) {
        int length = page.getInt(LENGTH);
        return page.getInt(0) == MAGIC && length >= HEADER && length <= LARGEST
                ? Optional.of(length)
                : Optional.empty();
    }

    /** Whether a complete frame matches its checksum. */
    static boolean isUndamaged(ByteBuffer frame) {
        return frame.getInt(CHECKSUM) == checksum(frame, frame.limit());
    }

    /** Whether a frame would match its checksum if it had the given pass number. Modifies the buffer. */
    static boolean isUndamagedIn(ByteBuffer frame, long pass) {
        return isUndamaged(frame.putLong(PASS, pass));
    }

    /** The number of the pass through the journal files in which the frame was written. */
    static long pass(ByteBuffer frame) {
        return frame.getLong(PASS);
    }

    /**
     * Passes on the pieces of a frame whose checksum has been verified.
     *
     * @throws CorruptLogException if a piece is malformed despite the valid checksum
     */
    static void read(ByteBuffer frame, Pieces to) throws IOException {
        frame.position(HEADER);
        while (frame.hasRemaining()) {
            int idLength = frame.remaining() < PIECE_HEADER ? -1 : frame.getShort(frame.position());
            if (idLength < 0 || idLength > frame.remaining() - PIECE_HEADER) {
                throw malformed("an entry is truncated");
            }
            byte[] id = new byte[idLength];
            frame.position(frame.position() + Short.BYTES).get(id);
            long serial = frame.getLong();
            long position = frame.getLong();
            int size = frame.getInt();
            if (size < 0 || size > frame.remaining() || position < 0 || position > Long.MAX_VALUE - size) {
                throw malformed(
                        "an entry has an invalid size or position (" + size + " bytes at position " + position + ")");
            }
            LogId log = logId(id);
            ByteBuffer bytes = frame.slice(frame.position(), size);
            if (serial == OF_A_VOTE) {
                to.take(log, new JournaledVote(position, VoteCodec.decode(bytes, "the journaled vote for " + log)));
            } else {
                to.take(log, serial, position, bytes);
            }
            frame.position(frame.position() + size);
        }
    }

    private static LogId logId(byte[] id) {
        try {
            return new LogId(new String(id, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            throw malformed("an entry has an invalid log ID");
        }
    }

    private static CorruptLogException malformed(String why) {
        return new CorruptLogException("a journal frame is damaged: " + why);
    }
}

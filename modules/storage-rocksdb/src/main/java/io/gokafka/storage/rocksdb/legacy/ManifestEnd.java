package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.storage.rocksdb.common.RecordFile;
import java.nio.ByteBuffer;

/**
 * Extracts the database's state as of the last intact manifest record. Parses only the tagged numbers at the start of each record, as
 * written by RocksDB's {@code VersionEdit::EncodeTo}.
 *
 * <p>Single use, and not thread-safe.
 */
final class ManifestEnd implements RecordFile.Fragments {
    private static final int LOG_NUMBER = 2;
    private static final int NEXT_FILE_NUMBER = 3;
    private static final int LAST_SEQUENCE = 4;
    private static final int PREVIOUS_LOG_NUMBER = 9;
    private static final int LOG_NUMBER_TO_KEEP = 10;
    private static final int FAMILY = 200;
    private static final int LAST_FAMILY = 203;
    private static final int COMPARATOR = 1;
    private static final int DATABASE_ID = 8193;

    /** The start of the current record. It has room for all tagged numbers that are read. */
    private final ByteBuffer head = ByteBuffer.allocate(256);

    private long nextFileNumber;
    private long lastSequence;
    private long lastFamily;

    /** Files with this number or a higher one were created later. */
    long nextFileNumber() {
        return nextFileNumber;
    }

    /** The sequence number of the last write that was flushed to a table. */
    long lastSequence() {
        return lastSequence;
    }

    /** The number of column families. */
    long families() {
        return lastFamily + 1;
    }

    @Override
    public void take(ByteBuffer content, boolean isFirst, boolean isLast) {
        if (isFirst) {
            head.clear();
        }
        head.put(content.limit(Math.min(content.limit(), head.remaining())));
        if (isLast) {
            head.flip();
            while (head.hasRemaining()) {
                readField();
            }
        }
    }

    private void readField() {
        switch ((int) number()) {
            case NEXT_FILE_NUMBER -> nextFileNumber = Math.max(nextFileNumber, number());
            case LAST_SEQUENCE -> lastSequence = Math.max(lastSequence, number());
            case FAMILY -> lastFamily = Math.max(lastFamily, number());
            case LOG_NUMBER, PREVIOUS_LOG_NUMBER, LOG_NUMBER_TO_KEEP, LAST_FAMILY -> number();
            case COMPARATOR, DATABASE_ID -> skip(number());
            default -> skip(head.remaining());
        }
    }

    private void skip(long bytes) {
        head.position(head.position() + Math.clamp(bytes, 0, head.remaining()));
    }

    /** Reads an unsigned varint. */
    private long number() {
        long number = 0;
        for (int shift = 0; head.hasRemaining(); shift += 7) {
            byte next = head.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                break;
            }
        }
        return number;
    }
}

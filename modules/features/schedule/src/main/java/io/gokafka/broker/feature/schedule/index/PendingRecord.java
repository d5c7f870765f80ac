package io.gokafka.broker.feature.schedule.index;

import io.gokafka.api.record.RawRecord;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A pending record, whose key and value stay in the log. To save memory, it also serves as the node of a {@link KeyTable} and a {@link
 * DueQueue}.
 */
public final class PendingRecord {
    /** The order of delivery. */
    static final Comparator<PendingRecord> ORDER = (a, b) -> a.compareTo(b.due, b.offset);

    /** The object overhead of a decoded header. */
    private static final long HEADER_BYTES = 100;

    final long keyHigh;
    final int keyLow;
    private final long offset;
    private final long due;
    private final int bytes;

    /** The next record in the same bucket of the table. */
    @Nullable PendingRecord next;

    /** The record's index in its queue. */
    int position;

    PendingRecord(KeyDigest key, long offset, long due, int bytes) {
        this.keyHigh = key.high();
        this.keyLow = key.low();
        this.offset = offset;
        this.due = due;
        this.bytes = bytes;
    }

    /** The offset in the schedule topic. */
    public long offset() {
        return offset;
    }

    /** The due time, in epoch milliseconds. */
    public long due() {
        return due;
    }

    /** The record's size without compression, plus the heap that its headers other than {@code deliver-at} take when decoded. */
    public int bytes() {
        return bytes;
    }

    static int bytesOf(RawRecord record) {
        long bytes = record.bytes().remaining() + HEADER_BYTES * (record.headerCount() - 1);
        return Math.clamp(bytes, 0, Integer.MAX_VALUE);
    }

    KeyDigest key() {
        return new KeyDigest(keyHigh, keyLow);
    }

    int compareTo(long otherDue, long otherOffset) {
        return due == otherDue ? Long.compare(offset, otherOffset) : Long.compare(due, otherDue);
    }
}

package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.broker.text.Printable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Reads the headers of a scheduled record. As in Kafka's clients, the last header with a given name wins. Pure. */
public final class ScheduleHeaders {
    private static final byte[] DELIVER_AT = ScheduledRecords.DELIVER_AT.getBytes(StandardCharsets.UTF_8);

    /** Longer than any valid time. */
    private static final int MAX_TIME_BYTES = 128;

    private ScheduleHeaders() {}

    /** A record's due time, in epoch milliseconds. Throws {@link IllegalArgumentException} with the cause and the remedy. */
    public static long dueTime(RawRecord record) {
        return dueTime(record, ScheduledRecords::parseTime);
    }

    /** The due time of a record that is not stored yet, under the stricter rules for new times. */
    static long newDueTime(RawRecord record) {
        return dueTime(record, ScheduledRecords::parseNewTime);
    }

    /** Whether the record has a due time after {@code now}. An unparsable header counts as none. */
    static boolean isDueAfter(RawRecord record, long now) {
        try {
            return record.lastHeader(DELIVER_AT) != null && dueTime(record) > now;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static long dueTime(RawRecord record, ToLongFunction<String> parser) {
        ByteBuffer value = record.lastHeader(DELIVER_AT);
        if (value == null) {
            throw new IllegalArgumentException(
                    "the deliver-at header is missing; add a time such as deliver-at=2027-03-01T09:00:00Z. To cancel, send a null value (for example with kcat -Z)");
        }
        byte[] bytes = new byte[Math.min(value.remaining(), MAX_TIME_BYTES)];
        value.get(bytes);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        try {
            return parser.applyAsLong(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid deliver-at header '" + Printable.text(text) + "': " + e.getMessage(), e);
        }
    }

    /** The record as the target gets it, except for the offset and the timestamp. */
    public static Record delivered(Record scheduled) {
        byte[] key = scheduled.key();
        List<Header> headers = new ArrayList<>();
        for (Header header : scheduled.headers()) {
            if (header.key().equals(ScheduledRecords.DELIVER_KEY)) {
                key = header.value();
            } else if (!header.key().equals(ScheduledRecords.DELIVER_AT)) {
                headers.add(header);
            }
        }
        return new Record(scheduled.offset(), scheduled.timestamp(), key, scheduled.value(), headers);
    }
}

package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.topic.Murmur2;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the records of one batch in a schedule topic.
 *
 * @param now epoch milliseconds
 * @param timeout how long a check may wait for the schema registry
 */
public record ScheduleRules(
        TopicPartition partition, int partitionCount, Optional<Target> target, long now, Duration timeout) {
    /** A later time is a mistake, such as epoch microseconds. */
    private static final long MAX_AHEAD_MILLIS = Duration.ofDays(3660).toMillis();

    /** A header takes two bytes in a batch, but several objects when its record is checked or delivered. */
    private static final int MAX_HEADERS = 1000;

    /**
     * Returns the number of records that are not tombstones.
     *
     * @throws RequestException one of {@link Target#REJECTIONS} for the first invalid record; another code if the check cannot decide now
     */
    public int check(RawRecords records) {
        int index = 0;
        int schedules = 0;
        for (RawRecord record : records) {
            try {
                check(record);
            } catch (IllegalArgumentException e) {
                throw rejection(ErrorCode.INVALID_RECORD, record, index, e);
            } catch (RequestException e) {
                throw Target.REJECTIONS.contains(e.code()) ? rejection(e.code(), record, index, e) : e;
            }
            schedules += record.isTombstone() ? 0 : 1;
            index++;
        }
        return schedules;
    }

    private void check(RawRecord raw) {
        if (raw.headerCount() > MAX_HEADERS) {
            throw new IllegalArgumentException("the record has " + raw.headerCount() + " headers, but the maximum is "
                    + MAX_HEADERS + "; move the rest into the value");
        }
        Record record = raw.decode();
        checkKey(record.key());
        if (raw.isTombstone()) {
            // Some producers add the header to every record. Only a future time asks for something that a cancellation
            // cannot do.
            if (ScheduleHeaders.isDueAfter(raw, now)) {
                throw new IllegalArgumentException(
                        "a tombstone cannot be scheduled, because a null value cancels the key's schedule immediately;"
                                + " omit the deliver-at header to cancel, or schedule a value that marks the deletion");
            }
            return;
        }
        if (ScheduleHeaders.newDueTime(raw) - now > MAX_AHEAD_MILLIS) {
            throw new IllegalArgumentException(
                    "deliver-at is more than ten years in the future; a numeric value must be in milliseconds since the epoch");
        }
        target.ifPresent(topic -> topic.check(ScheduleHeaders.delivered(record), timeout));
    }

    private void checkKey(byte @Nullable [] key) {
        if (key == null || key.length == 0) {
            throw new IllegalArgumentException("the key is missing or empty; each scheduled record needs its own key");
        }
        int expected = partitionCount == 1 ? 0 : Murmur2.partition(key, partitionCount);
        if (expected != partition.partition()) {
            throw new IllegalArgumentException(
                    "the key belongs in partition " + expected + ", not " + partition.partition()
                            + ". All clients must partition the same way as the Kafka Java producer: set partitioner=murmur2_random in kcat and librdkafka, or use a single-partition schedule topic");
        }
    }

    private RequestException rejection(ErrorCode code, RawRecord record, int index, RuntimeException cause) {
        ByteBuffer bytes = record.key();
        String key = bytes == null
                ? ""
                : Printable.text(StandardCharsets.UTF_8.decode(bytes).toString());
        return new Failure(
                        code,
                        "schedule topic '" + partition.topic() + "' rejected the record with key '" + key + "': "
                                + cause.getMessage(),
                        Optional.empty(),
                        List.of(index))
                .toException();
    }
}

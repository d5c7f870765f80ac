package io.gokafka.api.request;

import io.gokafka.api.record.Record;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A record of a queue that is locked for the worker that {@linkplain ReceiveJobs received} it. Immutable.
 *
 * @param receipt identifies this delivery in {@link SettleJobs} and {@link ExtendJobs} on any broker; at most 100 URL-safe characters
 * @param deliveryCount 1 on the first delivery
 * @param lock how long the job is locked, measured from shortly before the response
 */
public record Job(String receipt, String topic, int partition, Record record, int deliveryCount, Duration lock) {
    /** The bytes in the key, value and headers, which count against a consumer quota. */
    public long sizeInBytes() {
        return sizeOf(record);
    }

    /** The bytes in a record's key, value and headers. */
    public static long sizeOf(Record record) {
        return length(record.key())
                + length(record.value())
                + record.headers().stream()
                        .mapToLong(header -> header.key().length() + length(header.value()))
                        .sum();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}

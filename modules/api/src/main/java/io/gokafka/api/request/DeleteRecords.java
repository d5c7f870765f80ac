package io.gokafka.api.request;

import java.time.Duration;

/**
 * Permanently deletes a partition's records below an offset. The response is sent once a majority of replicas know the new log start
 * offset. Fails with {@code UNSUPPORTED} for a compact-only topic.
 *
 * @param topic the topic
 * @param partition the partition
 * @param offset the first offset to keep, or {@link #HIGH_WATERMARK}
 * @param timeout how long to wait, greater than 0; after that the outcome is {@code INDETERMINATE}
 */
public record DeleteRecords(String topic, int partition, long offset, Duration timeout)
        implements Request<DeleteRecords.Result> {
    /** Deletes all committed records. */
    public static final long HIGH_WATERMARK = -1;

    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /**
     * The records were deleted.
     *
     * @param logStartOffset the partition's new log start offset
     */
    public record Result(long logStartOffset) implements Response {}
}

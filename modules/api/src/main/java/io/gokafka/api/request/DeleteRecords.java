package io.gokafka.api.request;

import java.time.Duration;

/**
 * Deletes the records of a partition below an offset, for good. Answered when a majority of the replicas knows the new log start offset.
 * Fails with {@code UNSUPPORTED} for a topic that is only compacted.
 *
 * @param topic the topic
 * @param partition the partition
 * @param offset the first offset to keep, or {@link #HIGH_WATERMARK}
 * @param timeout how long to wait, more than 0; afterwards the outcome is {@code INDETERMINATE}
 */
public record DeleteRecords(String topic, int partition, long offset, Duration timeout)
        implements Request<DeleteRecords.Result> {
    /** Delete all that is committed. */
    public static final long HIGH_WATERMARK = -1;

    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /**
     * They are gone.
     *
     * @param logStartOffset the first offset that the partition has now
     */
    public record Result(long logStartOffset) implements Response {}
}

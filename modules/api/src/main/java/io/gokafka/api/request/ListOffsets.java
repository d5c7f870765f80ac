package io.gokafka.api.request;

import io.gokafka.api.OffsetGap;
import java.util.List;

/**
 * Looks up an offset in a partition.
 *
 * @param topic the topic
 * @param partition the partition, from 0
 * @param query the offset to find
 * @param term the leader's term as known to the client, as in {@link Fetch.Partition}, or {@link Fetch#ANY_TERM}
 * @param isolation with {@link Isolation#READ_COMMITTED}, the last stable offset replaces the high watermark
 */
public record ListOffsets(String topic, int partition, Query query, long term, Isolation isolation)
        implements Request<ListOffsets.Result> {

    /** Searches all records without checking the leader's term. */
    public ListOffsets(String topic, int partition, Query query) {
        this(topic, partition, query, Fetch.ANY_TERM, Isolation.READ_UNCOMMITTED);
    }

    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /** The offset to find. Later versions may add queries, so a switch over them needs a default. */
    public sealed interface Query {
        /** The log start offset. */
        record Earliest() implements Query {}

        /** The offset after the last committed record. */
        record Latest() implements Query {}

        /**
         * The offset of the first record at or after a time, or the latest offset if there is none.
         *
         * @param timestamp in milliseconds since the epoch
         */
        record AtTime(long timestamp) implements Query {}

        /** The offset of the first record with the highest timestamp (KIP-734), or the latest offset if there are no records. */
        record MaxTimestamp() implements Query {}

        /** The first offset that is read from the broker's disk. Without tiered storage, that is the earliest offset. */
        record EarliestLocal() implements Query {}

        /** The last offset in tiered storage; -1 if it holds no records. */
        record LatestTiered() implements Query {}

        /** The first offset that has not been uploaded yet; -1 if the topic is not tiered. */
        record EarliestPendingUpload() implements Query {}
    }

    /**
     * The offset.
     *
     * @param offset the offset
     * @param timestamp that record's timestamp, in milliseconds since the epoch; -1 if it was not read or there is no record
     * @param term the term in which the record at the offset was appended; -1 when there is none
     * @param exact whether this is exactly the requested record, rather than another in the same batch because the broker cannot read
     *     inside it
     * @param gaps for {@link Query.Latest}, the offsets that restores have skipped in this partition, in ascending order; otherwise empty
     */
    public record Result(long offset, long timestamp, long term, boolean exact, List<OffsetGap> gaps)
            implements Response {
        public Result {
            gaps = List.copyOf(gaps);
        }

        /** An exact result. */
        public Result(long offset, long timestamp, long term) {
            this(offset, timestamp, term, true, List.of());
        }

        /** An exact result without a term. */
        public Result(long offset, long timestamp) {
            this(offset, timestamp, -1);
        }
    }
}

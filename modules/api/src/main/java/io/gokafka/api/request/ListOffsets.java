package io.gokafka.api.request;

import io.gokafka.api.OffsetGap;
import java.util.List;

/**
 * Finds an offset of a partition.
 *
 * @param topic the topic
 * @param partition the partition, from 0
 * @param query which offset
 * @param term the term of the leader that the client knows of, as in {@link Fetch.Partition}; or {@link Fetch#ANY_TERM}
 * @param isolation with {@link Isolation#READ_COMMITTED} the last stable offset takes the place of the high watermark
 */
public record ListOffsets(String topic, int partition, Query query, long term, Isolation isolation)
        implements Request<ListOffsets.Result> {
    /** Among all records, whatever becomes of their transactions. */
    public ListOffsets(String topic, int partition, Query query, long term) {
        this(topic, partition, query, term, Isolation.READ_UNCOMMITTED);
    }

    /** A client that does not look at terms. */
    public ListOffsets(String topic, int partition, Query query) {
        this(topic, partition, query, Fetch.ANY_TERM);
    }

    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /** Which offset. Later versions may add queries, so a switch over the queries needs a default. */
    public sealed interface Query {
        /** The first that there is. */
        record Earliest() implements Query {}

        /** The one after the last committed record. */
        record Latest() implements Query {}

        /**
         * That of the first record of a time or later; the latest when there is none.
         *
         * @param timestamp milliseconds since 1970
         */
        record AtTime(long timestamp) implements Query {}

        /** That of the record with the highest timestamp, the first of several (KIP-734); the latest when there is no record. */
        record MaxTimestamp() implements Query {}

        /** The first offset that is read from the broker's disk. Without tiered storage, that is the earliest offset. */
        record EarliestLocal() implements Query {}

        /** The last offset in tiered storage; -1 when tiered storage has no record. */
        record LatestTiered() implements Query {}

        /** The first offset that is not uploaded yet; -1 when the topic is not tiered. */
        record EarliestPendingUpload() implements Query {}
    }

    /**
     * The offset.
     *
     * @param offset the offset
     * @param timestamp that record's timestamp, milliseconds since 1970; -1 when it was not looked at or there is no record
     * @param term the term in which the record at the offset was appended; -1 when there is none
     * @param exact whether it is that record; if not, it is one of the same batch, which the broker cannot look into
     * @param gaps for {@link Query.Latest}, the offsets that restores have skipped in this partition, in ascending order; otherwise empty
     */
    public record Result(long offset, long timestamp, long term, boolean exact, List<OffsetGap> gaps)
            implements Response {
        public Result {
            gaps = List.copyOf(gaps);
        }

        /** A result without gaps. */
        public Result(long offset, long timestamp, long term, boolean exact) {
            this(offset, timestamp, term, exact, List.of());
        }

        /** The very offset. */
        public Result(long offset, long timestamp, long term) {
            this(offset, timestamp, term, true);
        }

        /** An offset whose term was not looked at. */
        public Result(long offset, long timestamp) {
            this(offset, timestamp, -1);
        }
    }
}

package io.gokafka.api.request;

import io.gokafka.api.storage.LogSlice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Acknowledges records of a share group, then acquires records from the session's partitions (KIP-932), waiting for a while if there are
 * none.
 *
 * <p>A member has one session with each broker that leads some of its partitions. The request fails as a whole with {@code
 * SHARE_SESSION_NOT_FOUND} or {@code INVALID_SHARE_SESSION_EPOCH}, after which the member opens a new session; or with {@code
 * SHARE_SESSION_LIMIT_REACHED}. Any request that gets a response consumes its epoch, even if its partitions failed.
 *
 * @param group the share group
 * @param member the member's ID, 1 to 255 characters
 * @param sessionEpoch {@link #OPEN} opens a session and must have no acknowledgements; the following requests count from 1, wrapping to 1
 *     after {@link Integer#MAX_VALUE}; {@link #CLOSE} closes the session, fetches nothing, and releases the records that the member still
 *     holds
 * @param partitions the partitions to add to the session, unless it already has them
 * @param forgotten the partitions to remove from the session
 * @param maxWait how long to wait for records, 0 or more. A fetch with acknowledgements waits at most 100 ms for records, because the
 *     response carries their outcome. Any fetch may wait up to 3 s for the stored state of a partition that is new to the session or the
 *     leader
 * @param maxBytes the size limit of the response, except that one batch is returned regardless of its size
 * @param maxRecords how many records to acquire; 0 only acknowledges, and does not wait
 * @param mode whether {@code maxRecords} is exact
 */
public record ShareFetch(
        String group,
        String member,
        int sessionEpoch,
        List<PartitionAcknowledgements> partitions,
        List<SharedPartition> forgotten,
        Duration maxWait,
        int maxBytes,
        int maxRecords,
        AcquireMode mode)
        implements Request<ShareFetch.Result> {
    /** The epoch that opens a session. */
    public static final int OPEN = 0;

    /** The epoch that closes a session. */
    public static final int CLOSE = -1;

    public ShareFetch {
        partitions = List.copyOf(partitions);
        forgotten = List.copyOf(forgotten);
    }

    /** A copy that fetches at most this many bytes. */
    public ShareFetch withMaxBytes(int bytes) {
        return maxBytes <= bytes
                ? this
                : new ShareFetch(group, member, sessionEpoch, partitions, forgotten, maxWait, bytes, maxRecords, mode);
    }

    /** The broker that leads the session's partitions. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** How {@code maxRecords} is interpreted. */
    public enum AcquireMode {
        /** Like {@link #PACED_LIMIT}, but the last batch is acquired in full if the pace allows, so the limit may be exceeded. */
        BATCH_OPTIMIZED,
        /** The limit is never exceeded. For a member that asks only for what it can finish or renew within the lock duration. */
        RECORD_LIMIT,
        /**
         * For a member that asks all brokers at once and then works through their records, as Kafka's clients do. It gets only what it can
         * finish soon, and while it is alive its locks allow one lock duration for each record that it holds.
         */
        PACED_LIMIT
    }

    /**
     * The response, sent once the acknowledgements are durable on a majority of replicas.
     *
     * @param lockDuration how long the member holds the acquired records
     * @param partitions the request's partitions, and the session's partitions that have records or a failure
     */
    public record Result(Duration lockDuration, List<PartitionResult> partitions) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }

        @Override
        public List<LogSlice> slices() {
            return partitions.stream().map(PartitionResult::records).toList();
        }
    }

    /**
     * The result for one partition.
     *
     * @param partition the partition
     * @param failure why nothing was fetched, if so
     * @param acknowledgeFailure why the acknowledgements failed, if so; see {@link ShareAcknowledge.PartitionResult}
     * @param records whole batches, which may include unacquired records that the member must skip. A transport closes the slice. If none
     *     of its bytes have been read by then, the records become available again and the delivery does not count
     * @param acquired the offsets that the member holds now, in ascending order. The member acknowledges an offset without a record as
     *     {@link AcknowledgeType#GAP}
     */
    public record PartitionResult(
            SharedPartition partition,
            Optional<Failure> failure,
            Optional<Failure> acknowledgeFailure,
            LogSlice records,
            List<Acquired> acquired) {
        public PartitionResult {
            acquired = List.copyOf(acquired);
        }
    }

    /**
     * Consecutive offsets that a member holds.
     *
     * @param firstOffset the first offset
     * @param lastOffset the last offset, inclusive
     * @param deliveryCount 1 on the first delivery
     */
    public record Acquired(long firstOffset, long lastOffset, int deliveryCount) {}
}

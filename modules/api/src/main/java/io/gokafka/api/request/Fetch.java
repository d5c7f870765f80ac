package io.gokafka.api.request;

import io.gokafka.api.storage.LogSlice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads committed batches from partitions, waiting for a while if there are none. With {@code anyReplica}, a follower also serves the
 * request, up to the high watermark that it knows.
 *
 * @param partitions the partitions to read, each of which gets a result
 * @param minBytes respond as soon as this many bytes are available, 0 or more
 * @param maxBytes the size limit of the whole response, except that one batch is returned regardless of its size
 * @param maxWait how long to wait for {@code minBytes}, 0 or more
 * @param anyReplica whether followers may serve the request
 * @param isolation which transactional records to return
 */
public record Fetch(
        List<Partition> partitions,
        int minBytes,
        int maxBytes,
        Duration maxWait,
        boolean anyReplica,
        Isolation isolation)
        implements Request<Fetch.Result> {
    /** Skips the check of the leader's term. */
    public static final long ANY_TERM = -1;

    /** A copy that fetches at most this many bytes. */
    public Fetch withMaxBytes(int bytes) {
        return maxBytes <= bytes
                ? this
                : new Fetch(partitions, Math.min(minBytes, bytes), bytes, maxWait, anyReplica, isolation);
    }

    public Fetch {
        partitions = List.copyOf(partitions);
    }

    /** Reads all records, regardless of the outcome of their transactions. */
    public Fetch(List<Partition> partitions, int minBytes, int maxBytes, Duration maxWait, boolean anyReplica) {
        this(partitions, minBytes, maxBytes, maxWait, anyReplica, Isolation.READ_UNCOMMITTED);
    }

    /** The first partition's leader, or any broker if there are no partitions. Send one request per leader. */
    @Override
    public Destination destination() {
        if (partitions.isEmpty()) {
            return new Destination.AnyBroker();
        }
        Partition first = partitions.getFirst();
        return new Destination.PartitionLeader(first.topic(), first.partition());
    }

    /**
     * What to read from one partition.
     *
     * @param topic the topic
     * @param partition the partition, from 0
     * @param offset the first offset to read; the response starts with the batch that contains it
     * @param maxBytes the size limit for this partition, which a first batch may exceed
     * @param term the leader's term as known to the consumer, or {@link #ANY_TERM}. An older term fails with {@code FENCED_TERM}, and a
     *     newer one with {@code UNKNOWN_TERM} (KIP-320)
     */
    public record Partition(String topic, int partition, long offset, int maxBytes, long term) {
        /** Reads without checking the leader's term. */
        public Partition(String topic, int partition, long offset, int maxBytes) {
            this(topic, partition, offset, maxBytes, ANY_TERM);
        }
    }

    /**
     * The results, in request order.
     *
     * <p>The caller must close it, because the slices may hold files open.
     */
    public record Result(List<PartitionResult> partitions) implements Response, AutoCloseable {
        public Result {
            partitions = List.copyOf(partitions);
        }

        @Override
        public List<LogSlice> slices() {
            return partitions.stream().map(PartitionResult::records).toList();
        }

        @Override
        public void close() {
            partitions.forEach(p -> p.records().close());
        }
    }

    /**
     * The result for one partition.
     *
     * @param topic the topic
     * @param partition the partition
     * @param failure why the partition could not be read, if so
     * @param highWatermark the offset after the last committed record; -1 after a failure
     * @param logStartOffset the log start offset; -1 after a failure
     * @param records whole batches, including control batches; may be empty
     * @param lastStableOffset the offset up to which all transactions have ended and all records are due ({@code delivery.delay.ms}), at
     *     most the high watermark; -1 after a failure
     * @param aborted with {@link Isolation#READ_COMMITTED}, the aborted transactions that may have records among these batches, sorted by
     *     first offset
     * @param topicId the ID of the topic that was read; empty after a failure
     */
    public record PartitionResult(
            String topic,
            int partition,
            Optional<Failure> failure,
            long highWatermark,
            long logStartOffset,
            LogSlice records,
            long lastStableOffset,
            List<AbortedTransaction> aborted,
            Optional<UUID> topicId) {
        public PartitionResult {
            aborted = List.copyOf(aborted);
        }

        /** A result for a partition without open or aborted transactions. */
        public PartitionResult(
                String topic,
                int partition,
                Optional<Failure> failure,
                long highWatermark,
                long logStartOffset,
                LogSlice records) {
            this(
                    topic,
                    partition,
                    failure,
                    highWatermark,
                    logStartOffset,
                    records,
                    highWatermark,
                    List.of(),
                    Optional.empty());
        }
    }
}

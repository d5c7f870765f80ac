package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.transport.grpc.codec.Edges;
import io.gokafka.transport.grpc.codec.TransactionValues;
import io.gokafka.transport.grpc.proto.ConsumeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a consume stream.
 *
 * @param offset the start offset, unless it has to be looked up
 * @param query how to look up the start offset
 * @param follow whether to wait for new records at the end of the log
 * @param maxBytes the approximate maximum message size
 * @param records whether to unpack batches into records
 * @param isolation which transactional records are sent
 */
record ConsumePlan(
        String topic,
        int partition,
        long offset,
        Optional<ListOffsets> query,
        boolean follow,
        int maxBytes,
        boolean records,
        Isolation isolation) {
    private static final int DEFAULT_MAX_BYTES = 1 << 20;

    /** How long a poll waits for records. It can be long, because a new record ends it immediately. */
    private static final Duration POLL = Duration.ofSeconds(30);

    static ConsumePlan of(ConsumeRequest message, int limit) {
        Isolation isolation = TransactionValues.read(message.getIsolation());
        return new ConsumePlan(
                message.getTopic(),
                message.getPartition(),
                message.getOffset(),
                query(message)
                        .map(q -> new ListOffsets(
                                message.getTopic(), message.getPartition(), q, Fetch.ANY_TERM, isolation)),
                message.getFollow(),
                maxBytes(message, limit),
                records(message),
                isolation);
    }

    private static Optional<ListOffsets.Query> query(ConsumeRequest message) {
        return switch (message.getFromCase()) {
            case OFFSET -> Optional.empty();
            case EDGE -> Optional.of(Edges.query(message.getEdge()));
            case TIMESTAMP_MS -> Optional.of(new ListOffsets.Query.AtTime(message.getTimestampMs()));
            case FROM_NOT_SET -> Optional.of(new ListOffsets.Query.Earliest());
        };
    }

    private static int maxBytes(ConsumeRequest message, int limit) {
        if (message.getMaxBytes() < 0) {
            throw new IllegalArgumentException("max_bytes must be at least 1 (or 0 for the default)");
        }
        return Math.min(message.getMaxBytes() == 0 ? DEFAULT_MAX_BYTES : message.getMaxBytes(), limit);
    }

    private static boolean records(ConsumeRequest message) {
        return switch (message.getFormat()) {
            case CONSUME_FORMAT_UNSPECIFIED, CONSUME_FORMAT_RECORDS -> true;
            case CONSUME_FORMAT_BATCHES -> false;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException(
                        "format has an unknown value: use CONSUME_FORMAT_RECORDS or CONSUME_FORMAT_BATCHES");
        };
    }

    /** The request for the next poll. */
    Fetch fetch(long position) {
        return new Fetch(
                List.of(new Fetch.Partition(topic, partition, position, maxBytes)),
                follow ? 1 : 0,
                maxBytes,
                follow ? POLL : Duration.ZERO,
                false,
                isolation);
    }

    /** The offset up to which a poll could read. */
    long endOf(Fetch.PartitionResult polled) {
        return isolation == Isolation.READ_COMMITTED ? polled.lastStableOffset() : polled.highWatermark();
    }
}

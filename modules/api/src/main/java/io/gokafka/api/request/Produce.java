package io.gokafka.api.request;

import io.gokafka.api.record.RecordBatch;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Appends a batch to a partition.
 *
 * <p>If its header has an idempotent producer's ID, epoch and sequence, a duplicate batch is not appended again, and the response has its
 * original offset.
 *
 * @param topic the topic, which is created on first use if the configuration allows it
 * @param topicId the topic's ID, if the producer specified one. If another topic has since taken the name, the request fails with {@code
 *     UNKNOWN_TOPIC_ID}, and no topic is created
 * @param partition the partition, from 0
 * @param acks when to respond
 * @param batch the batch; the broker takes ownership of its bytes
 * @param timeout how long to wait for {@link Acks#ALL}, greater than 0; after that the outcome is {@code INDETERMINATE}
 * @param transaction the transaction that the batch belongs to, if it is transactional
 */
public record Produce(
        String topic,
        Optional<UUID> topicId,
        int partition,
        Acks acks,
        RecordBatch batch,
        Duration timeout,
        Optional<TransactionRef> transaction)
        implements Request<Produce.Result> {
    /** Produces outside a transaction. */
    public Produce(
            String topic, Optional<UUID> topicId, int partition, Acks acks, RecordBatch batch, Duration timeout) {
        this(topic, topicId, partition, acks, batch, timeout, Optional.empty());
    }

    /** Produces to a topic by name, regardless of its ID. */
    public Produce(String topic, int partition, Acks acks, RecordBatch batch, Duration timeout) {
        this(topic, Optional.empty(), partition, acks, batch, timeout);
    }

    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    /**
     * The batch was accepted.
     *
     * @param baseOffset the offset of its first record; -1 with {@link Acks#NONE}
     * @param logStartOffset the partition's log start offset
     * @param appendTime with {@code message.timestamp.type=LogAppendTime}, the timestamp that the leader assigned, in milliseconds since
     *     the epoch; otherwise -1
     */
    public record Result(long baseOffset, long logStartOffset, long appendTime) implements Response {
        /** A batch that keeps its producer's timestamps. */
        public Result(long baseOffset, long logStartOffset) {
            this(baseOffset, logStartOffset, -1);
        }
    }
}

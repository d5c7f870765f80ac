package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;

/**
 * Describes a transactional producer and its last transaction. Fails with {@code UNKNOWN_TRANSACTIONAL_ID}.
 *
 * @param transactionalId the producer's name
 */
public record DescribeTransaction(String transactionalId) implements Request<DescribeTransaction.Result> {
    @Override
    public Destination.TransactionCoordinator destination() {
        return new Destination.TransactionCoordinator(transactionalId);
    }

    /**
     * The producer.
     *
     * @param producer what it goes on as
     * @param state the state of its last transaction
     * @param timeout after how long an open transaction is aborted
     * @param started when the transaction began, milliseconds since 1970; -1 when none is open
     * @param partitions what belongs to the open transaction
     */
    public record Result(
            ProducerIdentity producer,
            TransactionState state,
            Duration timeout,
            long started,
            List<TopicPartition> partitions)
            implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }
}

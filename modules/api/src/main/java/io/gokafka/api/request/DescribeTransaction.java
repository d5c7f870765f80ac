package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;

/**
 * Describes a transactional producer and its last transaction. Fails with {@code UNKNOWN_TRANSACTIONAL_ID}.
 *
 * @param transactionalId the producer's transactional ID
 */
public record DescribeTransaction(String transactionalId) implements Request<DescribeTransaction.Result> {
    @Override
    public Destination.TransactionCoordinator destination() {
        return new Destination.TransactionCoordinator(transactionalId);
    }

    /**
     * The producer and its transaction.
     *
     * @param producer its current ID and epoch
     * @param state the state of its last transaction
     * @param timeout how long a transaction may stay open before it is aborted
     * @param started when the transaction began, in milliseconds since the epoch; -1 if none is open
     * @param partitions the partitions in the open transaction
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

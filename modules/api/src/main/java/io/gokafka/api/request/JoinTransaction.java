package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds partitions to a transaction, or only verifies that they were added. A transaction begins with its first partition. The change is
 * durable and replicated once the response arrives.
 *
 * <p>Fails with {@code PRODUCER_FENCED} if the producer has a newer instance, with {@code UNKNOWN_PRODUCER} if the producer ID does not
 * match the transactional ID, and with {@code CONCURRENT_TRANSACTIONS} while the producer's previous transaction is still completing.
 *
 * @param transactionalId the producer's transactional ID
 * @param producer the producer
 * @param partitions the partitions to write to
 * @param group a consumer group whose offsets are committed in the transaction
 * @param verifyOnly whether to only verify, in which case partitions that were not added fail with {@code INVALID_TRANSACTION_STATE}
 */
public record JoinTransaction(
        String transactionalId,
        ProducerIdentity producer,
        List<TopicPartition> partitions,
        Optional<String> group,
        boolean verifyOnly)
        implements Request<JoinTransaction.Result> {
    public JoinTransaction {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Destination.TransactionCoordinator destination() {
        return new Destination.TransactionCoordinator(transactionalId);
    }

    /**
     * The outcome.
     *
     * @param number a positive number that increases with each of the producer's transactions
     * @param failures the partitions that could not be added, and why. If there are any, none of the request's partitions is added
     */
    public record Result(long number, Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}

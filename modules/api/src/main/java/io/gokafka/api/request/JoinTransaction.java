package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds partitions to a transaction, which begins with its first partition; or only asks whether the partitions were added. The change is
 * durable and replicated when the request is answered.
 *
 * <p>Fails with {@code PRODUCER_FENCED} when the producer has a newer instance, {@code UNKNOWN_PRODUCER} when the id is not that of the
 * transactional id, {@code CONCURRENT_TRANSACTIONS} while the producer's last transaction is being ended.
 *
 * @param transactionalId the producer's name
 * @param producer the producer
 * @param partitions the partitions that are written to
 * @param group a consumer group whose offsets are committed in the transaction
 * @param verifyOnly only ask: partitions that have not joined are refused with {@code INVALID_TRANSACTION_STATE}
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
     * What has joined.
     *
     * @param number tells the transactions of one producer apart: a later one has a higher number; more than 0
     * @param failures which partitions have not joined, and why. If there are any, none of the request joins
     */
    public record Result(long number, Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}

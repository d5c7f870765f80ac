package io.gokafka.api.request;

import io.gokafka.api.BrokerInfo;

/**
 * Finds the broker that coordinates the transactions of a producer: the leader of the producer's partition of {@code __transaction_state}.
 * Fails with {@code UNSUPPORTED} while a broker of the cluster is of a version without transactions.
 *
 * @param transactionalId the producer's name
 */
public record FindTransactionCoordinator(String transactionalId) implements Request<FindTransactionCoordinator.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The coordinator. */
    public record Result(BrokerInfo coordinator) implements Response {}
}

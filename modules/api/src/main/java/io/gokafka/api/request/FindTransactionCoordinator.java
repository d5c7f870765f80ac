package io.gokafka.api.request;

import io.gokafka.api.BrokerInfo;

/**
 * Finds a producer's transaction coordinator: the leader of its partition of {@code __transaction_state}.
 *
 * @param transactionalId the producer's transactional ID
 */
public record FindTransactionCoordinator(String transactionalId) implements Request<FindTransactionCoordinator.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The coordinator. */
    public record Result(BrokerInfo coordinator) implements Response {}
}

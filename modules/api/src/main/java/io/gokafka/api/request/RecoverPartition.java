package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Like an unclean {@link ElectLeader}, but elects only a replica that provably has every acknowledged record, such as either of two
 * replicas.
 *
 * @param needed as in {@link ElectLeader#needed}; empty for clients
 */
public record RecoverPartition(String topic, int partition, Optional<List<BrokerId>> needed)
        implements Request<ElectLeader.Result> {
    public RecoverPartition {
        needed = needed.map(List::copyOf);
    }

    @Override
    public Destination destination() {
        return needed.isPresent() ? new Destination.ChosenBroker() : new Destination.AnyBroker();
    }
}

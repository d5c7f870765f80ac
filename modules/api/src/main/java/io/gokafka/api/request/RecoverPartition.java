package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * As an unclean {@link ElectLeader}, but only a replica that provably has every acknowledged record may lead, as one of two replicas has.
 *
 * @param needed as {@link ElectLeader#needed}; empty for clients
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

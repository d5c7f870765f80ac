package io.gokafka.api.request;

import io.gokafka.api.BrokerInfo;

/**
 * Finds the broker that coordinates a group: the leader of the group's partition of {@code __consumer_offsets}.
 *
 * @param group the group
 */
public record FindCoordinator(String group) implements Request<FindCoordinator.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The coordinator. */
    public record Result(BrokerInfo coordinator) implements Response {}
}

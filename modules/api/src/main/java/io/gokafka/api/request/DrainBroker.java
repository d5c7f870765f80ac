package io.gokafka.api.request;

import io.gokafka.api.BrokerId;

/**
 * Puts a broker into maintenance, or takes it out. A drained broker hands over leadership but keeps its replicas, and repair does not
 * replace them however long it is down. It stays drained across restarts.
 *
 * @param id the broker; {@code UNKNOWN_BROKER} if it is not a member
 * @param cancel true to end maintenance, which returns leadership to the broker
 */
public record DrainBroker(BrokerId id, boolean cancel) implements Request<DrainBroker.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change has been committed, and leadership moves within seconds. */
    public record Result() implements Response {}
}

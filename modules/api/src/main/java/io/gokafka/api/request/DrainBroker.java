package io.gokafka.api.request;

import io.gokafka.api.BrokerId;

/**
 * Prepares a broker for maintenance, or ends the maintenance. A drained broker hands over its leadership and keeps its replicas. Repair spares
 * a drained broker, however long the broker is down. The broker stays drained through its restarts.
 *
 * @param id the broker; {@code UNKNOWN_BROKER} when it is no member
 * @param cancel true to end the maintenance: leadership returns to the broker
 */
public record DrainBroker(BrokerId id, boolean cancel) implements Request<DrainBroker.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change is stored. Leadership moves in the following seconds. */
    public record Result() implements Response {}
}

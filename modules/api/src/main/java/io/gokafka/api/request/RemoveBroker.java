package io.gokafka.api.request;

import io.gokafka.api.BrokerId;

/**
 * Permanently removes a live or dead broker from the cluster, after moving its replicas to the other brokers as far as there are enough of
 * them. Can also cancel a removal in progress.
 *
 * @param id the broker
 * @param cancel whether to cancel its removal instead, which reverts the moves that are still taking partitions off it
 */
public record RemoveBroker(BrokerId id, boolean cancel) implements Request<RemoveBroker.Result> {
    /** Removes a broker. */
    public RemoveBroker(BrokerId id) {
        this(id, false);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The broker was removed, or its removal was canceled. */
    public record Result() implements Response {}
}

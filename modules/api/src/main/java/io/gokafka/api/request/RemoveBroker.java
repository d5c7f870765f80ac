package io.gokafka.api.request;

import io.gokafka.api.BrokerId;

/**
 * Takes a broker out of the cluster for good, dead or alive; its replicas are placed on the others first, as far as there are enough. Or
 * gives that up, while it is not done.
 *
 * @param id the broker
 * @param cancel give its removal up instead: it stays, and partitions that are on their way from it go back
 */
public record RemoveBroker(BrokerId id, boolean cancel) implements Request<RemoveBroker.Result> {
    /** Takes a broker out. */
    public RemoveBroker(BrokerId id) {
        this(id, false);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** It is no member any more; or it stays. */
    public record Result() implements Response {}
}

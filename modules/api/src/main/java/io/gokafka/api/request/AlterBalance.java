package io.gokafka.api.request;

/**
 * Starts or pauses automatic balancing and repair for the whole cluster. The setting is stored in the cluster metadata, and moves in
 * progress continue.
 *
 * @param pause true to pause, false to start
 */
public record AlterBalance(boolean pause) implements Request<AlterBalance.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change has been committed. */
    public record Result() implements Response {}
}

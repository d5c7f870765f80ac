package io.gokafka.api.request;

/**
 * Starts or pauses balance and repair for the whole cluster. The cluster's metadata stores the choice. Moves in progress go on.
 *
 * @param pause true to pause, false to start
 */
public record AlterBalance(boolean pause) implements Request<AlterBalance.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The choice is stored. */
    public record Result() implements Response {}
}

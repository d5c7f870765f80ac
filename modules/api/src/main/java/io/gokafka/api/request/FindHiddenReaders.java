package io.gokafka.api.request;

/**
 * Checks whether a group that the client may not describe has offsets in a topic, since a redrive would deliver records to such a group
 * twice. Requires write permission on the topic, and reveals no group names.
 */
public record FindHiddenReaders(String topic) implements Request<FindHiddenReaders.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The result, based on the brokers' latest statistics. */
    public record Result(boolean found) implements Response {}
}

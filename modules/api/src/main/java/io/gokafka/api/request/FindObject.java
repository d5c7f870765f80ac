package io.gokafka.api.request;

/**
 * Tells whether a broker sees an object in a store. Only brokers may ask.
 *
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param key the object's key
 */
public record FindObject(String store, String key) implements Request<FindObject.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The answer of the store.
     *
     * @param exists whether the object is there
     */
    public record Result(boolean exists) implements Response {}
}

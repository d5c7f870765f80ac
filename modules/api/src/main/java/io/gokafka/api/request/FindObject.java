package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * Tells whether a broker sees an object in a store. Only brokers may ask.
 *
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param key the object's key
 * @param content the text that the object must have; empty for any content
 */
@Internal
public record FindObject(String store, String key, String content) implements Request<FindObject.Result> {
    /** For an object with any content. */
    public FindObject(String store, String key) {
        this(store, key, "");
    }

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

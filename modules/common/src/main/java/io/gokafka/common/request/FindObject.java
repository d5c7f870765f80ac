package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;

/**
 * Checks whether a broker can see an object in a store. Inter-broker only.
 *
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param key the object's key
 * @param content the text that the object must have; empty for any content
 */
public record FindObject(String store, String key, String content) implements InternalRequest<FindObject.Result> {

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The result of the lookup.
     *
     * @param exists whether the object exists
     */
    public record Result(boolean exists) implements InternalResponse {}
}

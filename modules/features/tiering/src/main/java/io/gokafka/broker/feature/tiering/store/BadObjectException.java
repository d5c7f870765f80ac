package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.request.TieredObject;

/** A listed object is missing or damaged. The message names the object, but not the store. */
public final class BadObjectException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient TieredObject object;

    BadObjectException(TieredObject object, String message) {
        super(message);
        this.object = object;
    }

    /** The object as the partition lists it. */
    public TieredObject object() {
        return object;
    }
}

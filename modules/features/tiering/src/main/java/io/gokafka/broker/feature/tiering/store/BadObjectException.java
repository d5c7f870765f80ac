package io.gokafka.broker.feature.tiering.store;

/** A listed object is missing or damaged. The message names the object, and not the store. */
public final class BadObjectException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BadObjectException(String message) {
        super(message);
    }
}

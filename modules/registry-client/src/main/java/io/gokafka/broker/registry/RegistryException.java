package io.gokafka.broker.registry;

/** Another registry cannot be read. The message says why and what to do, and contains no secrets. */
public final class RegistryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why the registry cannot be read. */
    public enum Kind {
        /** The URL is malformed. */
        BAD_URL,
        /** The registry rejected the request, and will until it or the login is changed. */
        REFUSED,
        /** The registry is unreachable, slow or overloaded. */
        NO_ANSWER,
        /** The reading thread was interrupted. */
        INTERRUPTED
    }

    private final Kind kind;

    RegistryException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Why the registry cannot be read. */
    public Kind kind() {
        return kind;
    }
}

package io.gokafka.api.objects;

/** A failure of an {@link ObjectStore}. The message names the store, and says what to do. */
public final class ObjectStoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean mayPass;

    private ObjectStoreException(String message, boolean mayPass) {
        super(message);
        this.mayPass = mayPass;
    }

    /** The store has not answered, or has failed by itself. */
    public static ObjectStoreException unavailable(String message) {
        return new ObjectStoreException(message, true);
    }

    /** An operator has to act, as after a wrong key or a missing bucket. */
    public static ObjectStoreException refused(String message) {
        return new ObjectStoreException(message, false);
    }

    /** Whether the same call may succeed later without an operator. */
    public boolean mayPass() {
        return mayPass;
    }
}

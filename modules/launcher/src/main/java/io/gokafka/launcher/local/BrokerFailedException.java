package io.gokafka.launcher.local;

/** The broker stopped because of an error, which it has already logged. */
public final class BrokerFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Throwable failure;

    BrokerFailedException(Throwable failure) {
        super(failure);
        this.failure = failure;
    }

    /** What stopped the broker. */
    public Throwable failure() {
        return failure;
    }
}

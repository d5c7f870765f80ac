package io.gokafka.api.request;

/** Thrown when a request fails. */
public final class RequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    /** Creates an exception for a failure. */
    public RequestException(Failure failure) {
        super(failure.message());
        this.failure = failure;
    }

    /** Creates an exception without a leader hint. */
    public RequestException(ErrorCode code, String message) {
        this(Failure.of(code, message));
    }

    /** What went wrong. */
    public Failure failure() {
        return failure;
    }

    /** The failure's error code. */
    public ErrorCode code() {
        return failure.code();
    }
}

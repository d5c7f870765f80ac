package io.gokafka.broker.security.login;

/** A login has failed. The message is for the client. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    /** The log gets {@code reason}, which may tell more than the client may know. Neither quotes a secret. */
    Refusal(String message, String reason) {
        super(message, null, false, false);
        this.reason = reason;
    }

    Refusal(String message) {
        this(message, message);
    }

    String reason() {
        return reason;
    }
}

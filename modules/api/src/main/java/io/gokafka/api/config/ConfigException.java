package io.gokafka.api.config;

/** An invalid configuration. The message tells the operator what is wrong and what is allowed. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the operator. */
    public ConfigException(String message) {
        super(message);
    }
}

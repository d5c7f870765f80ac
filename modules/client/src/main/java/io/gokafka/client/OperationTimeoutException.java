package io.gokafka.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation does not succeed within its timeout despite retries. The message says what was attempted, how many times, for
 * how long, and how the last attempt failed; that failure is also the cause. If any attempt got no response, the operation may or may not
 * have taken effect.
 *
 * {@snippet :
 * String whyNot(GokafkaClient client) {
 *     try {
 *         client.topics().list();
 *         return "";
 *     } catch (OperationTimeoutException e) {
 *         return e.getMessage(); // "Metadata did not succeed within PT30S: 96 attempts, ..."
 *     }
 * }
 * }
 */
public final class OperationTimeoutException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a description of what was attempted, and the last attempt's failure if there was one. */
    public OperationTimeoutException(String message, @Nullable Throwable last) {
        super(message, last);
    }
}

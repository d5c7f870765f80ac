package io.gokafka.broker.http;

/**
 * The remainder of a streamed response body, generated part by part so that it is never all in memory.
 *
 * <p><b>Threading.</b> One thread at a time. {@link #next} runs in {@link HttpRequest.Peer#compute} and must not block.
 */
public interface BodyParts {
    /** Whether there is another part. */
    boolean hasNext();

    /**
     * Generates the next part, which may be empty. An exception closes the connection, so the client can tell that the body is incomplete.
     */
    byte[] next();

    /** The approximate memory, in bytes, that stays in use until the last part is sent. */
    long heldBytes();
}

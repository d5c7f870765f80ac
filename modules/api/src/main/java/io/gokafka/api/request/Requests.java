package io.gokafka.api.request;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Handles requests: on the server this is the broker's core, and on the client a connection to it.
 *
 * <p><b>Threading.</b> Thread-safe. {@link #submit} may block briefly to apply backpressure when too much is in flight, so call it from a
 * thread that may block. {@link Produce} requests from one thread are appended in submission order, while other requests run concurrently.
 * Futures complete on other threads, so dependent actions must not block. Canceling a future abandons the request, and leaves the caller no
 * response to close.
 */
public interface Requests {
    /**
     * Submits a request.
     *
     * @return the response; it fails only with {@link RequestException}
     */
    <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context);

    /**
     * The feature versions that the broker supports and its cluster uses. Never blocks. Empty if unknown, such as during startup or on a
     * client.
     */
    default List<Feature> features() {
        return List.of();
    }

    /**
     * Whether requests are being served. While a broker is starting or shutting down, they all fail with {@link ErrorCode#UNAVAILABLE}.
     * Never blocks. True if unknown, such as on a client.
     */
    default boolean isOpen() {
        return true;
    }

    /**
     * Whether the running broker has temporarily stepped aside for the others, for example because its disk has stalled. Such a broker is
     * not {@linkplain #isOpen open}. Never blocks.
     */
    default boolean isSuspended() {
        return false;
    }
}

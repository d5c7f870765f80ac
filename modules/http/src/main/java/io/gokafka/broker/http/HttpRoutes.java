package io.gokafka.broker.http;

import io.gokafka.api.request.RequestException;
import java.util.Optional;

/**
 * A feature's pages on the HTTP port.
 *
 * <p><b>Threading.</b> Called concurrently on virtual threads, and may block.
 */
@FunctionalInterface
public interface HttpRoutes {
    /**
     * Handles a request. The routes must authenticate and authorize the caller themselves.
     *
     * @return empty if the path is not one of these routes
     * @throws RequestException if the request is rejected
     */
    Optional<HttpAnswer> answer(HttpRequest request) throws InterruptedException;
}

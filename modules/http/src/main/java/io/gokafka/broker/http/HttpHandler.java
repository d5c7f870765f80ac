package io.gokafka.broker.http;

import java.util.Optional;

/**
 * The routes of an {@link HttpServer}, independent of the underlying library.
 *
 * <p><b>Threading.</b> Called concurrently. <b>Failure.</b> A {@code RequestException} becomes a plain text response with its status and
 * message. Any other exception is logged and becomes a 500.
 */
public interface HttpHandler {
    /** The name of the setting for the port's address, for use in messages. */
    default String setting() {
        return HttpLimits.SETTING;
    }

    /** What the port is sized for. Called once. */
    default HttpProfile profile() {
        return HttpProfile.TOOLS;
    }

    /**
     * Handles a health probe; empty for any other request. Runs on a thread shared by all connections, so it must not block, compute for
     * long or read the body.
     */
    Optional<HttpAnswer> answerAtOnce(HttpRequest request);

    /**
     * Handles any other request, on a dedicated virtual thread, and may block. CPU work whose size the client controls belongs in {@link
     * HttpRequest.Peer#compute}.
     */
    HttpAnswer answer(HttpRequest request) throws InterruptedException;
}

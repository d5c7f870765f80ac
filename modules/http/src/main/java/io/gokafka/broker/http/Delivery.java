package io.gokafka.broker.http;

/**
 * Tells a route whether its response reaches the client, for requests that take something that must not be lost with it.
 *
 * <p><b>Lifecycle.</b> Valid for one request, from when its body has been read until the route returns. <b>Threading.</b> For the
 * request's thread only.
 */
public interface Delivery {
    /**
     * Starts watching the connection. Call it at most once.
     *
     * @param onGone runs on any thread if the client disconnects before {@link #isCallerGone} is called; must not block
     */
    void watch(Runnable onGone);

    /** Stops watching, and returns whether the client has disconnected or has sent more data without waiting for the response. */
    boolean isCallerGone();

    /**
     * Counts a response against the port's memory before it is built, until it has been sent. A later call raises the amount.
     *
     * @return false if there is no room
     */
    boolean reserve(long bytes);

    /**
     * Sets an action that runs on the request's thread if the route's response is not written to the socket in full. It may block. A
     * response that was written can still be lost in the network.
     */
    void ifNotSent(Runnable action);

    /** Runs that action now, for a route that responds with an error after all. It runs at most once. */
    void undo();
}

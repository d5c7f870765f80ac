package io.gokafka.consensus.jgroups.stack;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jgroups.blocks.cs.Connection;

/**
 * Ends connections without waiting for the peer. JGroups writes a farewell before it closes a socket. That write waits for minutes when the peer
 * is silent and the send buffer is full.
 */
final class Disconnects {
    private static final System.Logger LOG = System.getLogger(Disconnects.class.getName());
    private static final Executor AFTER_FAREWELL =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private Disconnects() {}

    /** Closes the socket, which also frees the threads that wait in a write. */
    static void abort(Connection connection) {
        Thread.startVirtualThread(() -> close(connection, false));
    }

    /** Closes a connection with a farewell, if the farewell is quick. */
    static void closeSoon(Connection connection) {
        Thread.startVirtualThread(() -> close(connection, true));
        limitFarewell(connection);
    }

    /** For a connection that JGroups is about to close. */
    static void limitFarewell(Connection connection) {
        AFTER_FAREWELL.execute(() -> close(connection, false));
    }

    private static void close(Connection connection, boolean withFarewell) {
        try {
            connection.close(withFarewell);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "closing {0} failed: {1}", connection, e.getMessage());
        }
    }
}

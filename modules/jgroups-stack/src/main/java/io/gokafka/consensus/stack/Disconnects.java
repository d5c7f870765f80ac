package io.gokafka.consensus.stack;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jgroups.blocks.cs.Connection;

/**
 * Closes connections without waiting for the peer. JGroups writes a graceful-close message (the "farewell") before it closes a socket, and
 * that write blocks for minutes if the peer is unresponsive and the send buffer is full.
 */
final class Disconnects {
    private static final System.Logger LOG = System.getLogger(Disconnects.class.getName());
    private static final Executor AFTER_FAREWELL =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private Disconnects() {}

    /** Closes the socket immediately, which also releases any thread blocked in a write. */
    static void abort(Connection connection) {
        Thread.startVirtualThread(() -> close(connection, false));
    }

    /** Closes a connection gracefully, or forcibly if that takes too long. */
    static void closeSoon(Connection connection) {
        Thread.startVirtualThread(() -> close(connection, true));
        limitFarewell(connection);
    }

    /** Forcibly closes a connection after a short delay, in case JGroups' imminent graceful close blocks. */
    static void limitFarewell(Connection connection) {
        AFTER_FAREWELL.execute(() -> close(connection, false));
    }

    private static void close(Connection connection, boolean withFarewell) {
        try {
            connection.close(withFarewell);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Failed to close {0}: {1}", connection, e.getMessage());
        }
    }
}

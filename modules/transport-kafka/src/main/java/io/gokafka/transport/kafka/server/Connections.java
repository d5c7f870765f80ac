package io.gokafka.transport.kafka.server;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open connections of all listeners, up to a number.
 *
 * <p>Safe for use by several threads.
 */
final class Connections {
    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    /** Handshakes and logins at a time. Each takes up to 100 KiB, and anybody can begin one. */
    private static final int MOST_ENTERING = 1024;

    private final Deque<Connection> entering = new ArrayDeque<>(); // the oldest first
    private final int most;
    private final ConnectionLimits limits;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private boolean full; // says so once each time
    private volatile boolean closed;

    Connections(int most, ConnectionLimits limits) {
        this.most = most;
        this.limits = limits;
    }

    /** Serves a connection, or closes it when there are too many.  */
    synchronized void accept(SocketChannel channel, Entrance entrance) throws IOException {
        if (open.size() >= most || closed) {
            refuse(channel);
            return;
        }
        full = false;
        Optional<Runnable> counted =
                entrance.security().connections().admit(channel.socket().getInetAddress());
        boolean served = false;
        try {
            if (counted.isPresent()) {
                serve(channel, entrance, counted.get());
                served = true;
            }
        } finally {
            if (!served) {
                counted.ifPresent(Runnable::run);
                channel.close();
            }
        }
    }

    private void serve(SocketChannel channel, Entrance entrance, Runnable onEnd) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        Connection connection = new Connection(channel, remote(channel), entrance, limits, ended -> {
            open.remove(ended);
            onEnd.run();
        });
        if (connection.isEntering()) {
            makeRoomToEnter();
            entering.add(connection);
        }
        open.add(connection);
        connection.start();
        if (closed) {
            connection.drain();
        }
    }

    /** The oldest goes, so that strangers who stay silent keep nobody out. */
    private void makeRoomToEnter() {
        entering.removeIf(connection -> !connection.isEntering());
        if (entering.size() >= MOST_ENTERING) {
            entering.remove().expel("it is the slowest of " + MOST_ENTERING + " clients that are logging in");
        }
    }

    private void refuse(SocketChannel channel) throws IOException {
        channel.close();
        if (!full && !closed) {
            full = true;
            LOG.log(Level.WARNING, "connections are refused: there are {0}, see kafka-max-connections", most);
        }
    }

    private static String remote(SocketChannel channel) throws IOException {
        if (channel.getRemoteAddress() instanceof InetSocketAddress inet) {
            return new HostPort(inet.getAddress().getHostAddress(), inet.getPort()).toString();
        }
        return "unknown";
    }

    /** For tests and status. */
    int count() {
        return open.size();
    }

    /** Closes those over which nothing went for too long, and those whose slow requests keep others waiting. */
    void closeStale(Duration idleTimeout) {
        open.forEach(connection -> connection.closeIfStale(idleTimeout));
        if (limits.memory().isWanted()) {
            open.forEach(Connection::cutOffIfSlow);
        }
    }

    /** Reads no more requests and sends the answers that are due. Whether all connections ended in time. */
    boolean drain(Duration timeout) throws InterruptedException {
        closed = true;
        open.forEach(Connection::drain);
        return awaitEnd(timeout);
    }

    /** Ends all at once. */
    void cutOff() {
        open.forEach(Connection::cutOff);
    }

    /** Waits for the end of all; whether it came. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean all = true;
        for (Connection connection : open) {
            all &= connection.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()));
        }
        return all;
    }
}

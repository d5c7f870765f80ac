package io.gokafka.broker.http;

import io.gokafka.api.access.Security;
import io.gokafka.common.port.PortGuard;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;

/** Registers each accepted connection with the port's {@link PortGuard}, and closes connections that time out. */
final class GuardedConnector extends ServerConnector {
    private static final Duration SWEEP = Duration.ofSeconds(1);

    private final PortLimits limits;
    private final HttpProfile profile;
    private final PortGuard guard;
    private final Map<SocketChannel, ClientConnection> open = new ConcurrentHashMap<>();
    private final AtomicInteger loggedIn = new AtomicInteger();
    private volatile boolean isDraining;

    GuardedConnector(
            Server server, PortLimits limits, HttpProfile profile, Security security, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
        this.limits = limits;
        this.profile = profile;
        guard = new PortGuard(limits, security, profile.byAddress(security), System::nanoTime);
        setIdleTimeout(0); // trickling bytes would reset it, so ClientConnection has deadlines instead
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        sweep();
    }

    @Override
    protected void doStop() throws Exception {
        super.doStop();
        open.values().forEach(ClientConnection::close);
    }

    private void sweep() {
        var _ = getScheduler().schedule(this::sweep, SWEEP);
        open.values().forEach(ClientConnection::closeIfOverdue);
        guard.closeOverdue();
    }

    /** Runs on the accepting thread, so a connection is counted before it waits for any other thread. */
    @Override
    protected void configure(Socket socket) {
        super.configure(socket);
        SocketChannel channel = socket.getChannel();
        ClientConnection.admit(this, channel, (InetSocketAddress) socket.getRemoteSocketAddress())
                .ifPresentOrElse(connection -> open.put(channel, connection), () -> IO.close(channel));
    }

    @Override
    protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key)
            throws IOException {
        ClientConnection connection = open.get(channel);
        if (connection == null) {
            throw new ClosedChannelException();
        }
        ClientEndPoint endPoint = new ClientEndPoint(connection, channel, selector, key, getScheduler());
        connection.readBy(endPoint);
        return endPoint;
    }

    PortGuard guard() {
        return guard;
    }

    void countLogin() {
        loggedIn.incrementAndGet();
    }

    boolean hasRoomForIdle() {
        return !isDraining && loggedIn.get() <= profile.keptConnections(limits.connections());
    }

    Duration keepAlive() {
        return profile.keepAlive();
    }

    /** Waits for the requests that are in progress now. The broker has stopped serving, so later ones can only be rejected. */
    void drain() {
        isDraining = true;
        Deadline deadline = Deadline.in(profile.drainTime());
        List<Thread> workers =
                open.values().stream().flatMap(each -> each.worker().stream()).toList();
        try {
            for (Thread worker : workers) {
                worker.join(Duration.ofNanos(deadline.remainingNanos()));
            }
        } catch (InterruptedException _) {
            // The caller wants to stop right away.
        }
    }

    void forget(SocketChannel channel, boolean wasLoggedIn) {
        open.remove(channel);
        if (wasLoggedIn) {
            loggedIn.decrementAndGet();
        }
    }
}

package io.gokafka.broker.http;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Security;
import io.gokafka.common.port.PortGuard;
import io.gokafka.common.port.PortLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** Registers each accepted connection with the port's {@link PortGuard}, and closes connections that time out. */
final class GuardedConnector extends ServerConnector {
    private static final Duration SWEEP = Duration.ofSeconds(1);

    private final PortLimits limits;
    private final PortGuard guard;
    private final Map<SocketChannel, ClientConnection> open = new ConcurrentHashMap<>();
    private final AtomicInteger loggedIn = new AtomicInteger();

    GuardedConnector(Server server, PortLimits limits, Security security, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
        this.limits = limits;
        // Health probes share their IP address with other clients, so there is no per-address limit.
        guard = new PortGuard(limits, security, AddressLimit.NONE, System::nanoTime);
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
        open.put(channel, new ClientConnection(this, channel, (InetSocketAddress) socket.getRemoteSocketAddress()));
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

    /** Idle connections get at most half of the slots, so that they cannot lock out a request. */
    boolean hasRoomForIdle() {
        return loggedIn.get() <= limits.connections() / 2;
    }

    void forget(SocketChannel channel, boolean wasLoggedIn) {
        open.remove(channel);
        if (wasLoggedIn) {
            loggedIn.decrementAndGet();
        }
    }
}

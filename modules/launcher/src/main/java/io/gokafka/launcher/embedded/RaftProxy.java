package io.gokafka.launcher.embedded;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A proxy in front of a broker's {@code raft-addr} that forwards the connections that the {@link Network} allows.
 *
 * <p>It identifies the caller from what JGroups sends first: {@code bela}, a version (2 bytes), a length (2 bytes), and the caller's
 * advertised address, which ends with the port. A caller that uses TLS stays unknown.
 *
 * <p>It runs its own virtual threads, which end with {@link #close}.
 */
final class RaftProxy implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RaftProxy.class.getName());
    private static final int COOKIE = 'b' << 24 | 'e' << 16 | 'l' << 8 | 'a';
    private static final int HEAD_BYTES = 8;
    private static final int MAX_CONNECTIONS = 64;

    private final ServerSocket listener = new ServerSocket();
    private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
    private final Network network;
    private final int broker;
    private final HostPort target;

    RaftProxy(Network network, int broker, HostPort target) throws IOException {
        this.network = network;
        this.broker = broker;
        this.target = target;
        listener.bind(new InetSocketAddress(ReservedPort.HOST, 0));
        network.register(address(), broker);
        Thread.ofVirtual().name("raft-proxy").start(this::accept);
    }

    HostPort address() {
        return new HostPort(ReservedPort.HOST, listener.getLocalPort());
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = listener.accept();
                callers.add(caller);
                if (listener.isClosed() || callers.size() > MAX_CONNECTIONS) {
                    Sockets.close(caller);
                }
                Thread.ofVirtual().name("raft-proxy").start(() -> serve(caller));
            }
        } catch (IOException e) {
            LOG.log(
                    listener.isClosed() ? Level.DEBUG : Level.ERROR,
                    "Broker {0} stopped accepting peer connections: {1}",
                    broker,
                    e);
        }
    }

    private void serve(Socket caller) {
        try (caller;
                Socket callee = new Socket(Proxy.NO_PROXY)) {
            byte[] head = caller.getInputStream().readNBytes(HEAD_BYTES);
            byte[] address = caller.getInputStream().readNBytes(addressLength(head));
            if (network.add(caller, owner(address), broker)) {
                caller.setTcpNoDelay(true);
                callee.setTcpNoDelay(true);
                callee.connect(target.toSocketAddress());
                callee.getOutputStream().write(head);
                callee.getOutputStream().write(address);
                Thread.ofVirtual().name("raft-proxy").start(() -> pass(callee, caller));
                pass(caller, callee);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Failed to forward a connection to broker {0}: {1}", broker, e);
        } finally {
            network.remove(caller);
            callers.remove(caller);
        }
    }

    private static int addressLength(byte[] head) {
        ByteBuffer bytes = ByteBuffer.wrap(head);
        return head.length == HEAD_BYTES && bytes.getInt(0) == COOKIE ? bytes.getChar(HEAD_BYTES - 2) : 0;
    }

    private int owner(byte[] address) {
        return address.length < 2
                ? Network.UNKNOWN
                : network.ownerOf(ByteBuffer.wrap(address).getChar(address.length - 2));
    }

    private void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            LOG.log(Level.TRACE, "Connection to broker {0} closed: {1}", broker, e);
        }
    }

    @Override
    public void close() {
        Sockets.close(listener);
        callers.forEach(Sockets::close);
    }
}

package io.gokafka.consensus.jgroups.stack;

import io.gokafka.api.config.FileDescriptors;
import io.gokafka.api.security.Security;
import io.gokafka.api.tls.CryptoThreads;
import io.gokafka.api.tls.TlsSocket;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLException;
import org.jgroups.util.Util;

/**
 * Accepts brokers. Each connection waits for its first byte and shakes hands on a thread of its own, so a silent stranger holds up nobody.
 * JGroups gets only those that have shown a broker's certificate, and plain ones while security is not required.
 */
final class PeerListener extends TlsSocket.Server {
    private static final System.Logger LOG = System.getLogger(PeerListener.class.getName());
    private static final int MOST_ENTERING = 128;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Security security;
    /** How many connections may wait for their first byte or handshake. A low limit of open files lowers it. */
    private final int mostEntering = FileDescriptors.share(MOST_ENTERING, 16, 8);

    private final BlockingQueue<TlsSocket> entering = new LinkedBlockingQueue<>(); // the oldest first
    private final BlockingQueue<TlsSocket> admitted = new LinkedBlockingQueue<>(MOST_ENTERING);

    PeerListener(Security security) throws IOException {
        this.security = security;
    }

    @Override
    public void bind(SocketAddress address, int backlog) throws IOException {
        super.bind(address, backlog);
        Thread.ofPlatform().daemon().name("peer-accept").start(this::acceptAll);
    }

    private void acceptAll() {
        while (!isClosed()) {
            try {
                TlsSocket socket = super.accept();
                if (entering.size() >= mostEntering) {
                    Util.close(entering.poll());
                }
                entering.add(socket);
                Thread.ofVirtual().name("peer-handshake").start(() -> admit(socket));
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "no peer is accepted for the moment: {0}", e.getMessage());
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private void admit(TlsSocket socket) {
        boolean mayEnter = mayEnter(socket);
        if (!entering.remove(socket) || !mayEnter || !admitted.offer(socket) || isClosed()) {
            Util.close(socket);
        }
    }

    private boolean mayEnter(TlsSocket socket) {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PeerSockets.HANDSHAKE_MILLIS);
            if (socket.beginsWithTls() && security.tls().isPresent()) {
                socket.handshake(security.tls().get().acceptBroker(), CryptoThreads.BROKER_HANDSHAKES);
            } else if (security.isRequired()) {
                security.refused(
                        socket.remote(),
                        "it came to raft-addr without TLS; a broker needs security=preferred or required");
                return false;
            }
            socket.setSoTimeout(0);
            return true;
        } catch (SSLException e) {
            security.handshakeFailed(socket.remote(), e);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} has left: {1}", socket.remote(), e.getMessage());
        }
        return false;
    }

    /** JGroups ends its accepting thread by an interrupt. */
    @Override
    public TlsSocket accept() throws IOException {
        try {
            return admitted.take();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SocketException("the listener is closed");
        }
    }

    @Override
    public void close() throws IOException {
        super.close();
        entering.forEach(Util::close);
        admitted.forEach(Util::close);
    }
}

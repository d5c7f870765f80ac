package io.gokafka.consensus.stack;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.common.port.PortGuard;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.thread.CryptoThreads;
import io.gokafka.common.tls.TlsSocket;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.jgroups.util.Util;

/**
 * Accepts connections from brokers. Each one waits for its first byte and does its TLS handshake on its own thread, so an idle
 * unauthenticated connection blocks no other. JGroups gets only connections that presented a broker's certificate, and plaintext ones while
 * security is not required.
 */
final class PeerListener extends TlsSocket.Server {
    private static final System.Logger LOG = System.getLogger(PeerListener.class.getName());
    private static final int MAX_UNAUTHENTICATED = 256;

    /** Large, because a connection attempt that finds the kernel's accept queue full is retried only after a second. */
    private static final int BACKLOG = 1024;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration SWEEP = Duration.ofSeconds(1);

    /** The timeout for the entire handshake. Each read within it is limited to {@link PeerSockets#HANDSHAKE_MILLIS}. */
    static final Duration LOGIN_TIME = Duration.ofSeconds(10);

    private static final Session BROKER = new Session() {
        @Override
        public String user() {
            return "broker";
        }

        @Override
        public boolean isBroker() {
            return true;
        }
    };

    private final Security security;
    private final PortGuard guard;
    private final SignsOfLife signs;
    private final BlockingQueue<TlsSocket> admitted = new LinkedBlockingQueue<>(MAX_UNAUTHENTICATED);
    private volatile CompletableFuture<?> acceptingEnded = CompletableFuture.completedFuture(true);
    private volatile boolean hadConnection;

    PeerListener(Security security) throws IOException {
        this(security, System::nanoTime, new SignsOfLife());
    }

    PeerListener(Security security, LongSupplier nanos, SignsOfLife signs) throws IOException {
        this.signs = signs;
        this.security = security;
        int unauthenticated = PortLimits.unauthenticated(MAX_UNAUTHENTICATED);
        PortLimits limits =
                new PortLimits("raft-addr", 1, unauthenticated, LOGIN_TIME, CryptoThreads.BROKER_HANDSHAKES);
        guard = new PortGuard(limits, security, AddressLimit.NONE, nanos);
    }

    @Override
    public void bind(SocketAddress address, int backlog) throws IOException {
        super.bind(address, Math.max(backlog, BACKLOG));
        CompletableFuture<Boolean> ended = new CompletableFuture<>();

        Thread.ofPlatform().daemon().name("peer-accept").start(() -> {
            try {
                acceptAll();
            } finally {
                ended.complete(true);
            }
        });
        acceptingEnded = ended;
        Thread.ofVirtual().name("peer-sweep").start(this::sweep);
    }

    private void acceptAll() {
        while (!isClosed()) {
            try {
                TlsSocket socket = new TlsSocket() {
                    @Override
                    public InputStream getInputStream() throws IOException {
                        return signs.watch(super.getInputStream());
                    }
                };
                implAccept(socket);
                hadConnection = true;
                ConnectionSlot slot = guard.admitUnauthenticated(
                                (InetSocketAddress) socket.getRemoteSocketAddress(), () -> Util.close(socket))
                        .orElseThrow();
                PeerSockets.HANDSHAKE_THREADS.execute(() -> admit(socket, slot));
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "Temporarily unable to accept peer connections: {0}",
                        e.getMessage());
                LockSupport.parkNanos(isClosed() ? 0 : PAUSE.toNanos());
            }
        }
    }

    private void sweep() {
        while (!isClosed()) {
            LockSupport.parkNanos(SWEEP.toNanos());
            guard.closeOverdue();
        }
    }

    private void admit(TlsSocket socket, ConnectionSlot slot) {
        if (!mayEnter(socket, slot) || !admitted.offer(socket) || isClosed()) {
            slot.closed();
            Util.close(socket);
        }
    }

    /** Authenticates a connection. The guard stops tracking it on success, so JGroups does not have to report when it closes. */
    private boolean mayEnter(TlsSocket socket, ConnectionSlot slot) {
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PeerSockets.HANDSHAKE_MILLIS);
            if (socket.beginsWithTls() && security.tls().isPresent()) {
                socket.handshake(security.tls().get().acceptBroker(), slot);
            } else if (security.isRequired()) {
                security.logRejection(
                        socket.remote(),
                        "it connected to raft-addr without TLS; brokers must run with security=preferred or required");
                return false;
            }
            socket.setSoTimeout(0);
            slot.loggedIn(BROKER);
            return true;
        } catch (SSLException e) {
            security.handshakeFailed(socket.remote(), e);
        } catch (IOException | RequestException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} disconnected: {1}", socket.remote(), e.getMessage());
        }
        return false;
    }

    /** JGroups stops its acceptor thread by interrupting it. */
    @Override
    public TlsSocket accept() throws IOException {
        try {
            return admitted.take();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SocketException("the listener is closed");
        }
    }

    /** The next broker's connection; empty when none comes in time. */
    Optional<Socket> accept(Duration atMost) throws InterruptedException {
        return Optional.ofNullable(admitted.poll(atMost.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Whether TLS is configured and any connection has arrived, so that a broker may still be in its handshake. */
    boolean wasCalledWithTls() {
        return hadConnection && security.tls().isPresent();
    }

    /** Returns once the address is free. The OS holds it until the acceptor thread has noticed the close. */
    @Override
    public void close() throws IOException {
        super.close();
        acceptingEnded.join();
        guard.closeUnauthenticated();
        admitted.forEach(Util::close);
    }
}

package io.gokafka.broker.http;

import io.gokafka.api.security.Session;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.common.time.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.util.IO;
import org.jspecify.annotations.Nullable;

/** The state of one connection: its slot in the port guard, its user and its deadline. Thread-safe. */
final class ClientConnection implements HttpRequest.Peer {
    private static final CpuThreads CPU = new CpuThreads("HTTP requests");

    /** A probe never logs in, so its connection is ended with {@code Connection: close} well before the guard would drop it. */
    private static final Duration PROBE_TIME = PortLimits.LOGIN_TIME.dividedBy(2);

    private static final int PROBE_BYTES = PortLimits.BYTES_BEFORE_LOGIN / 3;

    private static final Duration CLOSE_TIME = Duration.ofSeconds(2);

    private final GuardedConnector port;
    private final SocketChannel channel;
    private final ConnectionSlot slot;
    private final HeaderLines lines = new HeaderLines();
    private final Deadline probeDeadline = Deadline.in(PROBE_TIME);
    private final AtomicLong bytes = new AtomicLong(); // since the last authenticated request
    private volatile @Nullable SSLEngine tls;
    private volatile String user = "";
    private volatile Optional<Session> byCertificate = Optional.empty();

    // Guarded by this.
    private Closeable socket;
    private @Nullable Thread worker;
    private @Nullable Delivery delivery;
    private Deadline deadline = Deadline.in(HttpLimits.HEAD_TIME);
    private int queuedSteps;
    private boolean isLoggedIn;
    private boolean isClosed;

    private ClientConnection(GuardedConnector port, SocketChannel channel, ConnectionSlot slot) {
        this.port = port;
        this.channel = channel;
        socket = channel;
        this.slot = slot;
    }

    /**
     * Takes one of the port's slots for unauthenticated connections, which may evict another one. Empty if the address has too many
     * connections.
     */
    static Optional<ClientConnection> admit(GuardedConnector port, SocketChannel channel, InetSocketAddress remote) {
        CompletableFuture<ClientConnection> created = new CompletableFuture<>();
        Runnable evict = () -> {
            var _ = created.thenAccept(ClientConnection::close);
        };
        Optional<ClientConnection> admitted =
                port.guard().admitUnauthenticated(remote, evict).map(slot -> new ClientConnection(port, channel, slot));
        admitted.ifPresent(created::complete);
        return admitted;
    }

    /** Hands the channel to an end point, which must be closed instead from now on. */
    synchronized void readBy(ClientEndPoint endPoint) throws IOException {
        if (isClosed) {
            throw new IOException("the connection is closed");
        }
        socket = endPoint;
    }

    /** The end point below TLS. A connection has one by the time that a request arrives. */
    synchronized ClientEndPoint endPoint() {
        return (ClientEndPoint) socket;
    }

    /** The thread that is handling a request. */
    synchronized Optional<Thread> worker() {
        return Optional.ofNullable(worker);
    }

    ConnectionSlot slot() {
        return slot;
    }

    HeaderLines lines() {
        return lines;
    }

    /** The user of the current request; empty before it is authenticated. */
    String user() {
        return user;
    }

    void received(int count) throws IOException {
        bytes.addAndGet(count);
        if (!slot.received(count)) {
            throw new IOException("the connection is closed");
        }
    }

    void encryptedBy(SSLEngine engine) {
        tls = engine;
    }

    /**
     * Queues a step of the TLS handshake. Waiting for a thread is not the client's fault, so it counts only against the guard's deadline.
     */
    void queueHandshake(Runnable step) {
        long queuedNanos = System.nanoTime();
        synchronized (this) {
            queuedSteps++;
        }
        slot.readHandshake(() -> {
            synchronized (this) {
                queuedSteps--;
                deadline = new Deadline(deadline.nanos() + System.nanoTime() - queuedNanos);
            }
            step.run();
        });
    }

    void handshakeDone() {
        slot.handshakeDone();
        mustGoOnWithin(HttpLimits.HEAD_TIME);
    }

    @Override
    public String remote() {
        return slot.remote();
    }

    @Override
    public Optional<SSLSession> tls() {
        return Optional.ofNullable(tls).map(SSLEngine::getSession);
    }

    @Override
    public void loggedIn(Session session) throws InterruptedException {
        slot.loggedIn(session);
        user = session.user();
        byCertificate = Optional.of(session).filter(Session::isByCertificate);
        synchronized (this) {
            if (!isLoggedIn && !isClosed) {
                isLoggedIn = true;
                port.countLogin();
            }
        }
        long unreserved = bytes.getAndSet(0);
        if (slot.hasNoPermissions()) {
            Thread.sleep(slot.reserve(unreserved));
        }
    }

    @Override
    public <T> T compute(Supplier<T> work) {
        return CPU.call(List.of(user), () -> {
            Runnable charge = slot.hasNoPermissions() ? slot.beginWork(0) : () -> {};
            try {
                return work.get();
            } finally {
                charge.run();
            }
        });
    }

    @Override
    public synchronized Delivery delivery() {
        return Objects.requireNonNull(delivery, "no request is in progress");
    }

    /** Marks the current thread as handling a request, which suspends the connection's deadline until {@link #answered}. */
    synchronized void answering(Delivery response) {
        delivery = response;
        worker = Thread.currentThread();
        user = "";
    }

    /** Restarts the deadline for the next request. A client that was told to close gets a short grace period. */
    synchronized void answered(boolean stays) {
        worker = null;
        delivery = null;
        mustGoOnWithin(!stays ? CLOSE_TIME : isLoggedIn ? port.keepAlive() : HttpLimits.HEAD_TIME);
    }

    private synchronized void mustGoOnWithin(Duration time) {
        deadline = Deadline.in(time);
    }

    /** Whether the connection may stay open after the current response. */
    boolean mayStay() {
        return slot.isUnauthenticated() ? !probeDeadline.passed() && bytes.get() < PROBE_BYTES : port.hasRoomForIdle();
    }

    /**
     * Closes an idle connection if it has timed out or its certificate is no longer valid. The client then reconnects with its new
     * certificate, and no request fails. Nothing is logged, because browsers and load balancers open connections that they never use.
     */
    void closeIfOverdue() {
        boolean hasEnded = byCertificate.flatMap(Session::ended).isPresent();
        boolean isOverdue;
        synchronized (this) {
            isOverdue = worker == null && queuedSteps == 0 && (hasEnded || deadline.passed());
        }
        if (isOverdue) {
            close();
        }
    }

    /** Idempotent. Interrupts a pending login, so that the threads of evicted connections do not pile up. */
    void close() {
        Closeable toClose;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            toClose = socket;
            port.forget(channel, isLoggedIn);
            if (worker != null && user.isEmpty()) {
                worker.interrupt();
            }
        }
        slot.closed();
        IO.close(toClose);
    }
}

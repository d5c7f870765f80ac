package io.gokafka.broker.http;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.security.Security;
import io.gokafka.api.tls.TlsSocket;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Serves health, {@code /cluster} and the pages of its {@link StatusSource} over HTTP and HTTPS. It is our own, as the JDK's server answers what it
 * refuses in HTML, which nothing can change.
 *
 * <p><b>Lifecycle.</b> From {@link #start} to {@link #close}. <b>Threading.</b> A virtual thread a connection; its methods are safe
 * for use by several threads. <b>Limits.</b> See {@link HttpLimits}: what is not HTTP, too large or too slow costs the peer its
 * connection and nothing else.
 */
public final class HttpStatusServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(HttpStatusServer.class.getName());
    private static final int BACKLOG = 128;

    private final TlsSocket.Server server;
    private final Security security;
    private final StatusHandler handler;
    private final HostPort boundAddress;
    private final Semaphore answerMemory = new Semaphore(HttpLimits.ANSWER_MEBIBYTES);
    private final int maxConnections = HttpLimits.connections();
    private final Thread acceptor = Thread.ofVirtual().name("http-accept").unstarted(this::accept);
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    /** Connections that have not yet sent a request line and its headers, the oldest first. */
    private final Queue<Socket> silent = new ConcurrentLinkedQueue<>();

    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("http-", 0).factory());
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofVirtual().name("http-timer").factory());

    private HttpStatusServer(TlsSocket.Server server, Security security, StatusHandler handler, HostPort boundAddress) {
        this.security = security;
        this.server = server;
        this.handler = handler;
        this.boundAddress = boundAddress;
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Binds the address and begins to serve.
     *
     * @param address where to listen; port 0 for any free one
     * @throws ConfigException when the address cannot be bound; the message tells the operator what to do
     */
    public static HttpStatusServer start(HostPort address, StatusSource source, Security security) {
        TlsSocket.Server socket = bind(address);
        HttpStatusServer server = new HttpStatusServer(
                socket,
                security,
                new StatusHandler(source, security),
                new HostPort(address.host(), socket.getLocalPort()));
        server.acceptor.start();
        return server;
    }

    /** Where it listens: the port is the real one, also when 0 was asked for. */
    public HostPort boundAddress() {
        return boundAddress;
    }

    /** Releases the address and ends requests in progress. Idempotent. */
    @Override
    public void close() {
        close(server);
        awaitAcceptor();
        threads.shutdownNow();
        timer.shutdownNow();
        connections.forEach(HttpStatusServer::close);
    }

    /** The address is free when nobody waits at it any more. */
    private void awaitAcceptor() {
        try {
            boolean _ = acceptor.join(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it ends all the same, a little later
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                TlsSocket socket = server.accept();
                if (connections.size() >= maxConnections && !closeOldestSilent()) {
                    close(socket);
                    continue;
                }
                connections.add(socket);
                silent.add(socket);
                threads.execute(() -> serve(socket));
            } catch (RejectedExecutionException e) {
                return; // closed meanwhile, with all connections
            } catch (IOException e) {
                pauseAfter(e);
            }
        }
    }

    /** Idle connections must not keep out a check of health: its failure gets the broker restarted. */
    private boolean closeOldestSilent() {
        Socket oldest = silent.poll();
        if (oldest == null) {
            return false;
        }
        connections.remove(oldest);
        close(oldest);
        return true;
    }

    private void serve(TlsSocket socket) {
        try (socket) {
            new HttpConnection(socket, security, timer, handler, answerMemory).serve(() -> silent.remove(socket));
        } catch (IOException | RejectedExecutionException e) {
            LOG.log(Level.DEBUG, () -> "a connection to the status server ended: " + e.getMessage());
        } finally {
            silent.remove(socket);
            connections.remove(socket);
        }
    }

    /** As when the process has too many files open: trying again at once would only take time from others. */
    private void pauseAfter(IOException failure) {
        if (server.isClosed()) {
            return;
        }
        LOG.log(Level.WARNING, "the status server cannot take a connection: {0}", failure.getMessage());
        try {
            TimeUnit.MILLISECONDS.sleep(200);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody does that; the next call ends the thread
        }
    }

    private static void close(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "a socket was closed with an error", e);
        }
    }

    private static TlsSocket.Server bind(HostPort address) {
        InetSocketAddress socketAddress = address.toSocketAddress();
        if (socketAddress.isUnresolved()) {
            throw new ConfigException("cannot listen on http-addr " + address + ": the host '" + address.host()
                    + "' is unknown; give an address of this machine, as 127.0.0.1:8080");
        }
        try {
            return bound(socketAddress);
        } catch (BindException e) {
            throw new ConfigException("cannot listen on http-addr " + address + ": " + e.getMessage()
                    + "; stop the process that uses the port, or choose another address of this machine with"
                    + " --http-addr");
        } catch (IOException e) {
            throw new ConfigException("cannot listen on http-addr " + address + ": " + e);
        }
    }

    private static TlsSocket.Server bound(InetSocketAddress address) throws IOException {
        TlsSocket.Server socket = new TlsSocket.Server();
        try {
            socket.bind(address, BACKLOG);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}

package io.gokafka.broker.http;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.log.QuietLogs;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/** Configures Jetty. Its own threads accept connections, parse request heads and handle health probes, and never wait for a client. */
final class JettyServer implements HttpServer {
    private static final System.Logger LOG = System.getLogger(JettyServer.class.getName());

    /** One acceptor and one selector. */
    private static final int NETWORK_THREADS = 2;

    /** The kernel drops connections beyond the backlog, and their clients retry only after a second. */
    private static final int BACKLOG = 4096;

    private static final int POOLED_BYTES = 1 << 20;
    private static final int STOP_MILLIS = 2000;

    static {
        // Jetty warns about untrusted input, with no rate limit.
        QuietLogs.defaultLevel(java.util.logging.Level.SEVERE, "org.eclipse.jetty");
        JettyProperties.initializeJetty();
    }

    private final Server server;
    private final GuardedConnector connector;
    private final Dispatcher dispatcher;
    private final HostPort boundAddress;

    private JettyServer(Server server, GuardedConnector connector, Dispatcher dispatcher, HostPort boundAddress) {
        this.connector = connector;
        this.server = server;
        this.dispatcher = dispatcher;
        this.boundAddress = boundAddress;
    }

    /** See {@link HttpServer#start}. */
    static HttpServer listen(HostPort address, HttpHandler handler, Security security) {
        ServerSocketChannel socket = bind(address, handler.setting());
        HttpProfile profile = handler.profile();
        Server server = new Server(
                threads(NETWORK_THREADS + profile.workerThreads()),
                new ScheduledExecutorScheduler("http-timer", true),
                buffers());
        Dispatcher dispatcher = new Dispatcher(handler);
        server.setHandler(dispatcher);
        server.setErrorHandler(new JettyErrorHandler(handler));
        GuardedConnector connector = new GuardedConnector(
                server, HttpLimits.ofPort(handler.setting(), profile), profile, security, protocols(security));
        server.addConnector(connector);
        JettyServer started = new JettyServer(
                server,
                connector,
                dispatcher,
                new HostPort(address.host(), socket.socket().getLocalPort()));
        try {
            connector.open(socket);
            server.start();
        } catch (Exception e) {
            started.close();
            connector.close();
            throw new IllegalStateException("failed to start the HTTP server on " + address, e);
        }
        return started;
    }

    private static QueuedThreadPool threads(int count) {
        QueuedThreadPool threads = new QueuedThreadPool(count, count);
        threads.setName("http");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setStopTimeout(STOP_MILLIS);
        return threads;
    }

    /** Heap only: unauthenticated clients must not use up the direct memory that records need. */
    private static ByteBufferPool buffers() {
        return new ByteBufferPool.Wrapper(new ArrayByteBufferPool(0, 4096, 32 << 10, 32, POOLED_BYTES, -1)) {
            @Override
            public RetainableByteBuffer.Mutable acquire(int size, boolean direct) {
                return super.acquire(size, false);
            }
        };
    }

    private static ConnectionFactory[] protocols(Security security) {
        HttpConnectionFactory http = new HttpConnectionFactory(configuration());
        if (security.tls().isEmpty()) {
            return new ConnectionFactory[] {http};
        }
        DetectorConnectionFactory detector =
                new DetectorConnectionFactory(new TlsConnections(security.tls().get(), security, http));
        detector.setInputBufferSize(16); // Jetty copies these first bytes into direct memory
        return new ConnectionFactory[] {detector, http};
    }

    private static HttpConfiguration configuration() {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setSendDateHeader(false);
        http.setRequestHeaderSize(HttpLimits.MAX_HEAD_BYTES);
        http.setHeaderCacheSize(0); // the cache would be per connection
        // No path names a file. Each segment is decoded alone, and the name of a group may have any character except
        // NUL, which Jetty rejects.
        http.setUriCompliance(UriCompliance.UNSAFE);
        // KnownHosts validates the Host header, with a more helpful error.
        http.setHttpCompliance(HttpCompliance.RFC7230.with(
                "gokafka",
                HttpCompliance.Violation.UNSAFE_HOST_HEADER,
                HttpCompliance.Violation.MISMATCHED_AUTHORITY,
                HttpCompliance.Violation.LF_HEADER_TERMINATION));
        return http;
    }

    private static ServerSocketChannel bind(HostPort address, String setting) {
        InetSocketAddress socketAddress = address.toSocketAddress();
        if (socketAddress.isUnresolved()) {
            throw new ConfigException("cannot listen on " + setting + " " + address + ": cannot resolve host '"
                    + address.host() + "'; specify a local address, such as 127.0.0.1:8080");
        }
        try {
            return bound(socketAddress);
        } catch (BindException e) {
            throw new ConfigException("cannot listen on " + setting + " " + address + ": " + e.getMessage()
                    + "; stop the process that is using the port, or choose another local address with "
                    + (setting.equals(HttpLimits.SETTING) ? "--http-addr" : "the setting " + setting));
        } catch (IOException e) {
            throw new ConfigException("cannot listen on " + setting + " " + address + ": " + FileErrors.explain(e));
        }
    }

    private static ServerSocketChannel bound(InetSocketAddress address) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            socket.socket().bind(address, BACKLOG);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public HostPort boundAddress() {
        return boundAddress;
    }

    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted(); // Jetty would stop halfway
        try {
            connector.drain();
            server.stop();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "The HTTP server did not shut down cleanly: {0}", e.toString());
        } finally {
            dispatcher.endRequests();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

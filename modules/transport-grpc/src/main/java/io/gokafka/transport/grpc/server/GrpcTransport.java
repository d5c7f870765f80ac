package io.gokafka.transport.grpc.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.FileDescriptors;
import io.gokafka.api.security.ThrottledRequests;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.grpc.Server;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running listener of the native API. */
public final class GrpcTransport implements Transport {
    private static final System.Logger LOG = System.getLogger(GrpcTransport.class.getName());

    /** What is cut off is over after this, or was leaked. */
    private static final long CUT_OFF_SECONDS = 2;

    private final Server server;
    private final ServerThreads threads;
    private final Drain drain;
    private final ServerSettings settings;
    private final HostPort bound;
    private final boolean needsTls;

    private GrpcTransport(
            Server server, ServerThreads threads, Drain drain, ServerSettings settings, boolean needsTls) {
        this.needsTls = needsTls;
        this.server = server;
        this.threads = threads;
        this.drain = drain;
        this.settings = settings;
        bound = new HostPort(settings.address().host(), port(server));
    }

    /** Binds the address and serves. */
    public static GrpcTransport start(TransportContext context, ServerSettings settings) {
        Listening.checkAdvertised(settings);
        QuietLogs.install();
        FileDescriptors.openClassesOf(GrpcTransport.class);
        Drain drain = new Drain();
        Limits limits = Limits.of(settings, context.maxRequestBytes());
        LimitedRequests broker = new LimitedRequests(
                new ThrottledRequests(context.requests(), context.security().quotas()), settings.maxFetchBytes());
        ServerThreads threads = ServerThreads.start();
        try {
            Services services = new Services(broker, limits, drain);
            Server server = Listening.start(settings, context, limits, services, threads);
            return new GrpcTransport(
                    server, threads, drain, settings, context.security().isRequired());
        } catch (RuntimeException e) {
            threads.close();
            throw e;
        }
    }

    private static int port(Server server) {
        return server.getListenSockets().getFirst() instanceof InetSocketAddress address
                ? address.getPort()
                : server.getPort();
    }

    @Override
    public HostPort boundAddress() {
        return bound;
    }

    @Override
    public HostPort advertisedAddress() {
        return settings.advertised()
                .map(address -> address.port() == 0 ? new HostPort(address.host(), bound.port()) : address)
                .orElse(bound);
    }

    @Override
    public List<HostPort> plainAddresses() {
        return needsTls ? List.of() : List.of(bound);
    }

    @Override
    public void close() {
        server.shutdown();
        drain.begin();
        try {
            if (!server.awaitTermination(settings.drainTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(System.Logger.Level.WARNING, "requests in progress on {0} are cut off", bound);
                server.shutdownNow().awaitTermination(CUT_OFF_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException _) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        threads.close();
    }
}

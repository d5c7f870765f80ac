package io.gokafka.launcher.embedded;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Session;
import io.gokafka.broker.Broker;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.LoadedConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One broker of a test cluster. It keeps its addresses and data when it is killed and restarted.
 *
 * <p>Not thread-safe.
 */
final class TestNode implements AutoCloseable {
    private static final long RESPONSE_TIMEOUT_SECONDS = 30;

    /** Has all permissions, so that a test can manage a secured cluster. */
    private static final RequestContext TEST = new RequestContext("gokafka-test", "local").with(new Session() {
        @Override
        public String user() {
            return "gokafka-test";
        }

        @Override
        public boolean isBroker() {
            return true;
        }
    });

    private final int number;
    private final Path folder;
    private final Network network;
    private final SharedPlugins plugins;
    private final ClusterLog log;
    private final Map<String, String> settings;
    private final List<ReservedPort> ports = new ArrayList<>();
    private Optional<HostPort> lateGrpc = Optional.empty();
    private Map<String, HostPort> endpoints = Map.of();
    private Listeners listeners;
    private @Nullable RaftProxy proxy;
    private @Nullable Broker broker;

    TestNode(
            int number,
            Map<String, String> settings,
            Path folder,
            Network network,
            SharedPlugins plugins,
            ClusterLog log) {
        this.number = number;
        this.settings = new HashMap<>(settings);
        this.folder = folder;
        this.network = network;
        this.plugins = plugins;
        this.log = log;
        listeners = new Listeners(lateGrpc, plugins);
    }

    int number() {
        return number;
    }

    BrokerId id() {
        return new BrokerId("node" + number);
    }

    /**
     * Picks the addresses. Call it once, before the first start.
     *
     * @param isAlone whether this is the cluster's only broker
     * @param member the broker to join through
     */
    void prepare(boolean isAlone, Optional<TestNode> member) throws IOException {
        boolean testChoseGrpc =
                Stream.of("grpc-addr", "grpc-advertised-addr", "grpc-listeners").anyMatch(settings::containsKey);
        for (String key : List.of("raft-addr", "grpc-addr", "kafka-addr", "http-addr", "registry-addr")) {
            if (!settings.containsKey(key)) {
                ports.add(new ReservedPort());
                settings.put(key, ports.getLast().address().toString());
            }
        }
        settings.put("id", id().value());
        settings.put("data-dir", folder.resolve(id().value()).toString());
        member.ifPresent(
                other -> settings.put("join-addr", other.address("grpc").toString()));
        if (!isAlone) {
            proxy = new RaftProxy(network, number, HostPort.parse(settings.getOrDefault("raft-addr", "")));
            settings.put("raft-advertised-addr", proxy.address().toString());
        } else if (!testChoseGrpc) {
            lateGrpc = Optional.of(HostPort.parse(settings.getOrDefault("grpc-addr", "")));
        }
    }

    /** Returns once the broker's components are running. Use {@link #isReady} to see when it serves requests. */
    void start() throws IOException {
        // An explicit file keeps the broker from reading the configuration of an installation on this machine.
        Path noSettings = Files.writeString(folder.resolve("empty.properties"), "");
        LoadedConfig config = ConfigLoader.load(Optional.of(noSettings), Map.of(), settings);
        ports.forEach(ReservedPort::allowListener);
        network.plugIn(number);
        Listeners fresh = new Listeners(lateGrpc, plugins);
        listeners = fresh;
        Broker started = LogCapture.as(
                log,
                number,
                () -> Broker.start(
                        config,
                        plugins.of(config.settings())
                                .wrapTransports(fresh::wrap, client -> new PeerConnections(client, network, number))));
        broker = started;
        endpoints = started.info().endpoints();
        network.register(address("grpc"), number);
    }

    boolean isRunning() {
        return broker != null;
    }

    /** Throws {@link IllegalStateException} if the broker has stopped unexpectedly. */
    boolean isReady() {
        if (broker == null) {
            return false;
        }
        if (broker.terminated().isDone()) {
            throw new IllegalStateException("broker " + number + " has stopped"
                    + (broker.terminated().isCompletedExceptionally()
                            ? ": " + broker.terminated().exceptionNow().getMessage()
                            : ""));
        }
        return broker.ready().isDone();
    }

    boolean connectsByTls() {
        return List.of("preferred", "required").contains(settings.getOrDefault("security", "off"));
    }

    /** A running broker's console link, which stays valid across restarts. */
    URI console() {
        return Objects.requireNonNull(broker).console();
    }

    String registryUrl() {
        return (settings.getOrDefault("security", "off").equals("required") ? "https://" : "http://")
                + address(BrokerInfo.REGISTRY);
    }

    HostPort address(String listener) {
        HostPort address = endpoints.get(listener);
        if (address == null) {
            throw new IllegalStateException("broker " + number + " has no listener " + listener);
        }
        return address;
    }

    /** Opens the gRPC port, now and after each restart. */
    HostPort openGrpc() {
        lateGrpc = Optional.empty();
        return LogCapture.as(log, number, () -> {
            listeners.openGrpc();
            return address("grpc");
        });
    }

    /** Sends a request in process. Throws {@link RequestException}. */
    <R extends Response> R ask(Request<R> request) throws InterruptedException {
        CompletableFuture<R> answer = LogCapture.as(
                log, number, () -> listeners.requests().orElseThrow().submit(request, TEST));
        try {
            return answer.get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException rejection
                    ? rejection
                    : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            answer.cancel(false);
            throw new RequestException(
                    ErrorCode.TIMEOUT,
                    "broker " + number + " did not respond within " + RESPONSE_TIMEOUT_SECONDS + " s");
        }
    }

    /** Breaks all connections first, so that the broker cannot hand over leadership or announce its shutdown. */
    void kill() {
        Broker running = broker;
        broker = null;
        network.unplug(number);
        if (running != null) {
            var _ = LogCapture.as(log, number, () -> {
                listeners.close();
                running.close();
                return running;
            });
        }
    }

    @Override
    public void close() {
        try {
            kill();
        } finally {
            if (proxy != null) {
                proxy.close();
            }
            ports.forEach(ReservedPort::close);
        }
    }
}

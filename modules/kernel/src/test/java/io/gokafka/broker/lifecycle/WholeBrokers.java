package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.datadir.ConsoleToken;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.ProbeFeature;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * Whole brokers in this process, with real storage, consensus and gRPC. Each broker has a folder of its id, and keeps
 * its Raft port over a restart. "The last broker" is the running broker that was started last.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class WholeBrokers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path folder;
    private final PluginLookup plugins;
    private final ClientTransport connections;
    private final List<RunningBroker> started = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> raftPorts = new ConcurrentHashMap<>();
    private final Map<BrokerId, FeatureContext> contexts = new ConcurrentHashMap<>();
    private volatile List<BrokerFeature> features = ClassPathPlugins.all(BrokerFeature.class)
            .sorted(Comparator.comparingInt(BrokerFeature::order)
                    .thenComparing(feature -> feature.getClass().getName()))
            .toList();

    /** Starts no broker yet. The brokers get the features and the plugins on the test's class path. */
    public WholeBrokers(Path folder) {
        this(folder, new ClassPathPlugins());
    }

    public WholeBrokers(Path folder, PluginLookup plugins) {
        this.folder = folder;
        this.plugins = plugins;
        this.connections = plugins.clientTransport("grpc").open(Settings.defaults());
    }

    /** Chooses the features of the brokers that start from now on. */
    public WholeBrokers withFeatures(List<BrokerFeature> chosen) {
        features = List.copyOf(chosen);
        return this;
    }

    /** Installs a test's own code after the features, in the brokers that start from now on. */
    public WholeBrokers withProbe(BrokerFeature.Instance probe) {
        return withFeatures(featuresAnd(probe));
    }

    private List<BrokerFeature> featuresAnd(BrokerFeature.Instance probe) {
        return Stream.concat(features.stream(), Stream.of(new ProbeFeature(probe)))
                .toList();
    }

    /** Starts {@code node0}, {@code node1} and so on, and waits until all vote. A setting is {@code name=value}. */
    public WholeBrokers startCluster(int count, String... settings) {
        return startCluster(count, parse(settings));
    }

    public WholeBrokers startCluster(int count, Map<String, String> settings) {
        return startCluster(count, _ -> settings);
    }

    /** With settings by the broker's id. With the audit log, each request passes the rule that its feature has brought. */
    public WholeBrokers startCluster(int count, Function<String, Map<String, String>> settingsOf) {
        try {
            for (int i = 0; i < count; i++) {
                Map<String, String> settings = new HashMap<>(settingsOf.apply("node" + i));
                settings.putIfAbsent("audit-log", "audit.log");
                if (i > 0) {
                    settings.put(
                            "join-addr", address(running().getFirst(), "grpc").toString());
                }
                ready("node" + i, settings);
            }
            Await.until("all brokers vote", () -> metadata().metadataVoters().size() == count);
            return this;
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts a broker, and waits until the broker serves requests. A setting is {@code name=value}. */
    public RunningBroker ready(String id, String... settings) {
        return ready(id, parse(settings));
    }

    public RunningBroker ready(String id, Map<String, String> settings) {
        RunningBroker broker = start(id, settings);
        Await.result(broker.ready());
        return broker;
    }

    /** Starts a broker, and does not wait for a majority. */
    public RunningBroker start(String id, Map<String, String> more) {
        Map<String, String> settings = parse(
                "id=" + id,
                "data-dir=" + folder.resolve(id),
                "raft-addr=127.0.0.1:" + raftPorts.computeIfAbsent(id, _ -> FreePorts.next()),
                "grpc-addr=127.0.0.1:0",
                "http-addr=127.0.0.1:0",
                "transports=grpc",
                "offsets-topic-partitions=1",
                "transactions-topic-partitions=1",
                "founding-wait=0ms",
                "shutdown-timeout=0ms");
        settings.putAll(more);
        RunningBroker broker = BrokerStartup.start(
                ConfigLoader.load(Optional.empty(), Map.of(), settings),
                plugins,
                featuresAnd(context -> contexts.put(context.kernel().self(), context)),
                "test");
        started.add(broker);
        return broker;
    }

    private static Map<String, String> parse(String... settings) {
        Map<String, String> parsed = new HashMap<>();
        Stream.of(settings).map(each -> each.split("=", 2)).forEach(pair -> parsed.put(pair[0], pair[1]));
        return parsed;
    }

    public static String joining(RunningBroker member) {
        return "join-addr=" + member.info().endpoint("grpc").orElseThrow();
    }

    public void assertStartRefused(String words, String id, String... settings) {
        ConfigException refusal = assertThrows(ConfigException.class, () -> ready(id, settings));
        assertTrue(String.valueOf(refusal.getMessage()).contains(words), refusal::toString);
    }

    /** In the order of their starts. */
    public List<RunningBroker> running() {
        return started.stream().filter(broker -> !broker.terminated().isDone()).toList();
    }

    public void stopLast() {
        running().getLast().close();
    }

    public void stopMetadataLeader() {
        BrokerId leader =
                Await.value("the metadata has a leader", () -> metadata().metadataLeader());
        running().stream()
                .filter(each -> each.info().id().equals(leader))
                .findFirst()
                .orElseThrow()
                .close();
    }

    /** What the kernel of the last broker has given to its features. */
    public FeatureContext context() {
        return Objects.requireNonNull(contexts.get(running().getLast().info().id()));
    }

    public Metadata.Result metadata() {
        return retry(new Metadata(List.of(), true, false));
    }

    /** The address of a port of the last broker. */
    public HostPort address(String endpoint) {
        return address(running().getLast(), endpoint);
    }

    public static HostPort address(RunningBroker broker, String endpoint) {
        return broker.info().endpoint(endpoint).orElseThrow();
    }

    /** Asks the last broker. */
    public <R extends Response> R ask(Request<R> request) {
        return Await.result(submit(running().getLast(), request));
    }

    /** Asks all brokers at the same time. */
    public <R extends Response> List<R> askAll(Request<R> request) {
        List<CompletableFuture<R>> answers =
                running().stream().map(broker -> submit(broker, request)).toList();
        return answers.stream().map(Await::result).toList();
    }

    public Failure refusal(Request<?> request) {
        return ((RequestException) Await.failure(submit(running().getLast(), request))).failure();
    }

    /** Asks each broker in turn until one answers. Fails after 30 s, and names each broker's last refusal. */
    public <R extends Response> R retry(Request<R> request) {
        Map<BrokerId, Throwable> refusals = new HashMap<>();
        try {
            return Await.value(
                    request.getClass().getSimpleName() + " is answered", () -> firstAnswer(request, refusals));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; the last refusals: " + refusals, e);
        }
    }

    private <R extends Response> Optional<R> firstAnswer(Request<R> request, Map<BrokerId, Throwable> refusals) {
        for (RunningBroker broker : running()) {
            switch (Await.outcome(submit(broker, request))) {
                case Await.Outcome.Success<R>(R answer) -> {
                    return Optional.of(answer);
                }
                case Await.Outcome.Failure<R>(Throwable why) ->
                    refusals.put(broker.info().id(), why);
            }
        }
        return Optional.empty();
    }

    public <R extends Response> CompletableFuture<R> submit(RunningBroker broker, Request<R> request) {
        return connections.broker(address(broker, "grpc")).submit(request, RequestContext.LOCAL);
    }

    /** Asks the last broker without a transport. Repeats a request that was not done, and throws other refusals. */
    public <R extends Response> R call(Request<R> request) {
        return call(context().kernel().router(), request, RequestContext.LOCAL);
    }

    private <R extends Response> R call(Requests handler, Request<R> request, RequestContext client) {
        ClusterCaller caller = context().kernel().caller();
        try {
            return ClusterCaller.retry(
                    TIMEOUT,
                    Duration.ofMillis(10),
                    ClusterCaller.NOT_DONE,
                    _ -> caller.await(handler.submit(request, client), TIMEOUT));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** As {@link #call(Request)}, with the rights of a user. */
    public <R extends Response> R callAs(String user, Request<R> request) {
        Kernel kernel = context().kernel();
        return call(
                kernel.security().guard(kernel.router(), TopicDirectory.EMPTY),
                request,
                new RequestContext("test", "127.0.0.1:1").with(() -> user));
    }

    public static void assertRefused(ErrorCode code, String cause, Executable request) {
        RequestException refusal = assertThrows(RequestException.class, request);
        assertEquals(code, refusal.code(), refusal::toString);
        assertTrue(refusal.toString().contains(cause), refusal::toString);
    }

    public void produce(String topic, int partition, RecordBatch batch) {
        retry(new Produce(topic, partition, Acks.ALL, batch, Duration.ofSeconds(20)));
    }

    /** A page of the last broker's HTTP port. */
    public String page(String path) {
        return page(running().getLast(), path);
    }

    public static String page(RunningBroker broker, String path) {
        HttpReply answer = HttpReply.of(
                address(broker, BrokerInfo.HTTP),
                "GET " + path,
                "",
                "Host: localhost",
                "Gokafka-Console: " + consoleToken(broker));
        assertEquals(200, answer.status(), answer.body());
        return answer.body();
    }

    /** The console of the first running broker. Needs the feature {@code management}. */
    public ConsoleApi console() {
        RunningBroker first = running().getFirst();
        return new ConsoleApi(address(first, BrokerInfo.HTTP), consoleToken(first));
    }

    private static synchronized String consoleToken(RunningBroker broker) {
        ConsoleToken token = new ConsoleToken(broker.dataDirectory());
        token.create();
        return token.read().orElseThrow();
    }

    @Override
    public void close() {
        connections.close();
        started.forEach(RunningBroker::close);
    }
}

package io.gokafka.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.cli.InProcessCommand;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.tls.TlsContexts;
import io.gokafka.kit.process.Image;
import io.gokafka.kit.process.Ports;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Brokers of the image on this machine, on free ports, with data in a folder of the test's. */
@NullMarked
public final class TestCluster implements AutoCloseable {

    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** On a busy machine, a start has taken over a minute. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final List<BrokerNode> nodes = new ArrayList<>();
    private final Path directory;
    private final List<String> settings;
    private Optional<Path> login = Optional.empty();

    /** A cluster with production timers, which has no brokers yet. */
    public TestCluster(Path directory, String... settings) {
        this(directory, Timing.PRODUCTION, settings);
    }

    public TestCluster(Path directory, Timing timing, String... settings) {
        this.directory = directory;
        this.settings =
                Stream.concat(timing.settings().stream(), Stream.of(settings)).toList();
    }

    /** Three brokers that are ready, each of them a voter on the metadata. */
    public static TestCluster ofThree(Path directory, String... settings) throws IOException {
        return ofThree(directory, Timing.PRODUCTION, settings);
    }

    public static TestCluster ofThree(Path directory, Timing timing, String... settings) throws IOException {
        TestCluster cluster = new TestCluster(directory, timing, settings);
        for (int i = 0; i < 3; i++) {
            cluster.add();
        }
        return cluster.startedOrClosed();
    }

    /** Starts all brokers, for a factory whose caller has no cluster to close after a failure. */
    TestCluster startedOrClosed() throws IOException {
        try {
            startAll();
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
        return this;
    }

    /** Starts all brokers, up to three: the first founds the cluster, the others join it and become voters on the metadata. */
    public void startAll() throws IOException {
        BrokerNode founder = nodes.getFirst();
        founder.start();
        awaitReady(founder);
        for (BrokerNode node : nodes.subList(1, nodes.size())) {
            node.start("--join-addr", founder.grpc());
        }
        nodes.forEach(this::awaitReady);
        awaitVoters(nodes.size());
    }

    /** A broker that is not started yet, with settings of its own beside those of all. */
    public BrokerNode add(String... own) throws IOException {
        return add(Ports.next(4), own);
    }

    /** The same on given ports, for gRPC, Raft, HTTP and Kafka. */
    public BrokerNode add(int[] ports, String... own) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(List.of(own));
        BrokerNode node = new BrokerNode(directory, "node" + (nodes.size() + 1), ports, all);
        nodes.add(node);
        return node;
    }

    public BrokerNode node(int index) {
        return nodes.get(index);
    }

    public BrokerNode node(BrokerId id) {
        return nodes.stream().filter(n -> n.id().equals(id.value())).findFirst().orElseThrow();
    }

    public List<BrokerNode> nodes() {
        return nodes;
    }

    public String bootstrap() {
        return nodes.stream().map(BrokerNode::grpc).collect(Collectors.joining(","));
    }

    public GokafkaClient connect() {
        return GokafkaClient.connect(clientConfig());
    }

    private ClientConfig clientConfig() {
        ClientConfig plain = ClientConfig.of(bootstrap());
        return login.map(plain::withSecurityOf).orElse(plain);
    }

    /** Makes {@link #connect} log in with a client's properties. */
    public void logInWith(Path properties) {
        login = Optional.of(properties);
    }

    /** Makes the present brokers take logins beside plain clients, and {@link #connect} log in. The folder is that of {@code secure init}. */
    public void allowLogins(Path secure) {
        nodes.forEach(node -> node.allowLogins(secure));
        logInWith(secure.resolve("client.properties"));
    }

    /** Logs in as another user than {@link #connect} does. */
    public GokafkaClient connectAs(String user, String password) {
        ClientSecurity security =
                ClientSecurity.of(TlsContexts.trusting(login.orElseThrow().resolveSibling("ca.pem")));
        return GokafkaClient.connect(ClientConfig.of(bootstrap()).withSecurity(security.withPassword(user, password)));
    }

    public void awaitReady(BrokerNode node) {
        Await.until(() -> node.id() + " is ready:\n" + node.logText() + node.threads(), START_TIMEOUT, () -> {
            if (!node.isRunning()) {
                throw new AssertionError(node.id() + " has ended:\n" + node.logText());
            }
            return node.isReady();
        });
    }

    /** Waits until all replicas of a broker are in sync. */
    public void awaitInSync(BrokerNode node) {
        Await.until(() -> node.id() + " is in sync:\n" + node.logText(), TIMEOUT, node::isInSync);
    }

    /**
     * Runs a client command against this cluster, with the login of {@link #connect}. It runs in the test's JVM, which saves a JVM's start. Use
     * {@link #launch} or {@link Image#run} to test the launcher, the image's modules, the working directory, or an offline command.
     */
    public Image.Result attempt(String... args) {
        return InProcessCommand.run(environment(), args);
    }

    /** The output of a command that must succeed when the launcher starts it with the image's own modules. */
    public String launch(String... args) throws IOException, InterruptedException {
        Image.Result result = Image.built().run(Path.of("").toAbsolutePath(), environment(), args);
        assertEquals(0, result.exit(), () -> String.join(" ", args) + ": " + result);
        return result.out();
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(Map.of("GOKAFKA_BOOTSTRAP_SERVER", bootstrap()));
        login.ifPresent(file -> environment.put("GOKAFKA_COMMAND_CONFIG", file.toString()));
        return environment;
    }

    /** The output of a command that must succeed. */
    public String run(String... args) {
        Image.Result result = attempt(args);
        assertEquals(0, result.exit(), () -> String.join(" ", args) + ": " + result);
        return result.out();
    }

    public void awaitVoters(int count) {
        try (GokafkaClient client = connect()) {
            Await.until(count + " voters on the metadata", TIMEOUT, () -> {
                Metadata.Result cluster = client.brokers().cluster();
                return cluster.metadataVoters().size() == count;
            });
        }
    }

    /** The leader of a partition, once there is one that is not {@code other}. */
    public BrokerNode leader(String topic, int partition) {
        try (GokafkaClient client = connect()) {
            List<BrokerId> found = new ArrayList<>();
            Await.until("a leader of " + topic + "-" + partition, TIMEOUT, () -> {
                Optional<BrokerId> leader = client.topics()
                        .describe(topic)
                        .partitions()
                        .get(partition)
                        .leader();
                leader.filter(l -> node(l).isRunning()).ifPresent(found::add);
                return !found.isEmpty();
            });
            return node(found.getFirst());
        }
    }

    /** Closes a cluster whose directory JUnit does not manage, and deletes the directory. The brokers' logs move to the test reports. */
    public void closeAndDelete() throws IOException {
        close();
        Path logs = Files.createDirectories(Path.of("target/failsafe-reports").resolve(directory.getFileName()));
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (directory.equals(file.getParent()) && file.toString().endsWith(".log")) {
                    Files.move(file, logs.resolve(file.getFileName()));
                } else {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void close() {
        nodes.forEach(BrokerNode::kill);
    }
}

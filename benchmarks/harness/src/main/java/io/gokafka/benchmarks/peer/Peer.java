package io.gokafka.benchmarks.peer;

import io.gokafka.kit.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * A cluster that speaks the Kafka protocol, on free ports of this machine.
 *
 * <p><b>Lifecycle.</b> Ends with {@link #close}. <b>Threading.</b> For one thread.
 */
public final class Peer implements AutoCloseable {
    private static final int START_SECONDS = 60;

    /** How a kind of broker is started. */
    interface Launch {
        /** Does what comes before a node's first start. */
        void prepare(Node node) throws IOException, InterruptedException;

        /** The command line; {@code again} when the node has been started before. */
        ProcessBuilder command(Node node, boolean again) throws IOException;

        /** Whether the others find the first one only when it is up. */
        boolean hasFounder();
    }

    private final String name;
    private final List<Node> nodes;
    private final Launch launch;
    private final Optional<TlsFolder> tls;

    private Peer(String name, List<Node> nodes, Launch launch, Optional<TlsFolder> tls) {
        this.tls = tls;
        this.name = name;
        this.nodes = List.copyOf(nodes);
        this.launch = launch;
    }

    /** What it is called in reports. */
    public String name() {
        return name;
    }

    /** Where clients connect. */
    public String bootstrap() {
        return nodes.stream().map(Node::address).collect(Collectors.joining(","));
    }

    /** Where gokafka's commands connect; throws {@link ClassCastException} for Apache Kafka. */
    public String grpcAddress() {
        return ((GokafkaLaunch) launch).founderGrpcAddress();
    }

    /** False for Apache Kafka. */
    public boolean isGokafka() {
        return launch instanceof GokafkaLaunch;
    }

    /** Its brokers. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Three, or the number of brokers if that is less. */
    public short replicationFactor() {
        return (short) Math.min(3, nodes.size());
    }

    /** CPU time of all brokers since their last start. */
    public Duration cpu() {
        return nodes.stream().map(Node::cpu).reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Starts gokafka.
     *
     * @param image the folder of the image
     * @param directory empty; for data and logs
     * @param brokers how many
     * @param settings over the defaults
     */
    public static Peer gokafka(
            Path image, Path directory, int brokers, Map<String, String> settings, Optional<TlsFolder> tls)
            throws IOException, InterruptedException {
        List<Node> nodes = nodes(directory, brokers);
        return started(new Peer(
                "gokafka",
                nodes,
                GokafkaLaunch.of(image, nodes, _ -> with(settings, tls.map(TlsFolder::gokafka)), true),
                tls));
    }

    /** Starts gokafka without TLS, with settings that differ between the brokers. */
    public static Peer gokafka(Path image, Path directory, int brokers, Function<Node, Map<String, String>> settings)
            throws IOException, InterruptedException {
        List<Node> nodes = nodes(directory, brokers);
        return started(new Peer("gokafka", nodes, GokafkaLaunch.of(image, nodes, settings, true), Optional.empty()));
    }

    /** Starts one broker as a user would, so with its {@code founding-wait}. */
    public static Peer singleGokafka(Path image, Path directory, Map<String, String> settings)
            throws IOException, InterruptedException {
        List<Node> nodes = nodes(directory, 1);
        return started(
                new Peer("gokafka", nodes, GokafkaLaunch.of(image, nodes, _ -> settings, false), Optional.empty()));
    }

    /**
     * Starts Apache Kafka, as combined nodes of KRaft.
     *
     * @param jars the folder with Kafka's jars
     * @param directory empty; for data and logs
     * @param brokers how many
     * @param settings over the defaults
     */
    public static Peer kafka(
            Path jars, Path directory, int brokers, Map<String, String> settings, Optional<TlsFolder> tls)
            throws IOException, InterruptedException {
        List<Node> nodes = nodes(directory, brokers);
        return started(new Peer(
                "Apache Kafka", nodes, KafkaLaunch.of(jars, nodes, with(settings, tls.map(TlsFolder::kafka))), tls));
    }

    private static Map<String, String> with(Map<String, String> settings, Optional<Map<String, String>> more) {
        Map<String, String> all = new HashMap<>(settings);
        more.ifPresent(all::putAll);
        return all;
    }

    /** What a client needs to connect, in a map that may be added to. */
    public Map<String, Object> client() {
        return new HashMap<>(
                with(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap()), tls.map(TlsFolder::client)));
    }

    private static List<Node> nodes(Path directory, int count) throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            Path own = Files.createDirectories(directory.resolve("node" + i));
            nodes.add(new Node(Integer.toString(i), own, Ports.nextAddress(), Ports.nextAddress()));
        }
        return nodes;
    }

    private static Peer started(Peer peer) throws IOException, InterruptedException {
        try {
            for (Node node : peer.nodes) {
                peer.launch.prepare(node);
                node.start(peer.launch.command(node, false));
                if (peer.launch.hasFounder() && node == peer.nodes.getFirst()) {
                    peer.awaitBrokers(1);
                }
            }
            peer.awaitBrokers(peer.nodes.size());
            return peer;
        } catch (IOException | InterruptedException | RuntimeException e) {
            peer.close();
            throw e;
        }
    }

    /** Starts what does not run, again; does not wait for it. */
    public void startAgain() throws IOException {
        for (Node node : nodes) {
            if (!node.isRunning()) {
                node.start(launch.command(node, true));
            }
        }
    }

    /**
     * Waits until so many brokers, the first ones, are in the cluster, and one leads it.
     *
     * @throws IOException when that is not so within a minute, or one has ended; with the end of its output
     */
    public void awaitBrokers(int count) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        Map<String, Object> impatient = client();
        impatient.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 2_000);
        impatient.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 1_000);
        impatient.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 50); // the time of a start may be measured
        impatient.put(AdminClientConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 100);
        try (Admin admin = Admin.create(impatient)) {
            while (!isComplete(admin, count)) {
                for (Node node : nodes.subList(0, count)) {
                    if (!node.isRunning()) {
                        throw new IOException(
                                "broker " + node.id() + " of " + name + " has ended:\n" + node.lastOutput());
                    }
                }
                if (System.nanoTime() > deadline) {
                    throw new IOException(name + " did not start within " + START_SECONDS + " s:\n"
                            + nodes.subList(0, count).stream()
                                    .map(node -> "broker " + node.id() + ":\n" + node.lastOutput())
                                    .collect(Collectors.joining("\n")));
                }
                Thread.sleep(20);
            }
        }
    }

    private static boolean isComplete(Admin admin, int count) throws InterruptedException {
        try {
            var cluster = admin.describeCluster();
            return cluster.controller().get() != null && cluster.nodes().get().size() >= count;
        } catch (ExecutionException notYet) {
            return false;
        }
    }

    /** Stops all brokers in good order, side by side. */
    public void stop() throws InterruptedException {
        List<Thread> stopping = nodes.stream()
                .map(node -> Thread.ofVirtual().start(node::close))
                .toList();
        for (Thread thread : stopping) {
            thread.join();
        }
    }

    @Override
    public void close() {
        try {
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

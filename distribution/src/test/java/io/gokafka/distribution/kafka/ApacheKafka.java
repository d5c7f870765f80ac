package io.gokafka.distribution.kafka;

import io.gokafka.distribution.Await;
import io.gokafka.distribution.TestCluster;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Assumptions;

/** Brokers of Apache Kafka as processes. {@code distribution/src/test/kafka.sh} fetches their jars. */
final class ApacheKafka implements AutoCloseable {
    private static final Duration START = Duration.ofMinutes(2);
    private static final int ZOOKEEPER = -1;

    /** The Kafka that is run. */
    enum Version {
        /** With KRaft; each broker is a controller too. */
        NEWEST("target/kafka"),
        /** 2.8, with one ZooKeeper. */
        OLDEST("target/kafka-old");

        private final String folder;

        Version(String folder) {
            this.folder = folder;
        }

        /** The command that runs a class with this version's jars. Skips the test where the jars are missing, except in CI. */
        List<String> java(String... arguments) {
            Path jars = Path.of(folder).toAbsolutePath();
            String missing = "NOT TESTED: " + jars + " is missing; run distribution/src/test/kafka.sh";
            if (!Files.isDirectory(jars) && "true".equals(System.getenv("CI"))) {
                throw new AssertionError(missing);
            }
            Assumptions.assumeTrue(Files.isDirectory(jars), missing);
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx384m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    jars + "/*"));
            command.addAll(List.of(arguments));
            return command;
        }
    }

    private final Version version;
    private final Path directory;
    private final List<int[]> ports;
    private final Map<Integer, Process> processes = new HashMap<>();

    private ApacheKafka(Version version, Path directory, int brokers) {
        this.version = version;
        this.directory = directory;
        this.ports = IntStream.range(0, brokers)
                .mapToObj(_ -> TestCluster.freePorts())
                .toList();
    }

    static ApacheKafka start(Version version, Path directory, int brokers) throws Exception {
        return start(version, directory, brokers, _ -> Map.of());
    }

    /**
     * Starts brokers with the ids 0, 1 and so on.
     *
     * @param settings more settings, given a free port; {@code listeners} are added to the plain listener
     */
    static ApacheKafka start(Version version, Path directory, int brokers, IntFunction<Map<String, String>> settings)
            throws Exception {
        ApacheKafka kafka = new ApacheKafka(version, Files.createDirectories(directory), brokers);
        boolean started = false;
        try {
            if (version == Version.OLDEST) {
                kafka.startZooKeeper();
            }
            for (int id = 0; id < brokers; id++) {
                kafka.prepare(id, settings.apply(kafka.sparePort(id)));
                kafka.start(id);
            }
            kafka.awaitAll();
            started = true;
            return kafka;
        } finally {
            if (!started) {
                kafka.close();
            }
        }
    }

    private void startZooKeeper() throws IOException {
        run(
                ZOOKEEPER,
                "-Dzookeeper.admin.enableServer=false",
                "-Dzookeeper.jmx.log4j.disable=true",
                "org.apache.zookeeper.server.ZooKeeperServerMain",
                write(
                        ZOOKEEPER,
                        Map.of(
                                "clientPortAddress",
                                "127.0.0.1",
                                "clientPort",
                                "" + ports.getFirst()[1],
                                "dataDir",
                                data(ZOOKEEPER))));
    }

    private void prepare(int id, Map<String, String> more) throws Exception {
        String replicas = Integer.toString(ports.size());
        Map<String, String> settings = new HashMap<>(Map.of(
                "log.dirs", data(id),
                "offsets.topic.num.partitions", "3",
                "offsets.topic.replication.factor", replicas,
                "transaction.state.log.num.partitions", "3",
                "transaction.state.log.replication.factor", replicas,
                "transaction.state.log.min.isr", "1",
                "group.initial.rebalance.delay.ms", "0",
                "log.cleaner.backoff.ms", "200",
                "log.cleaner.dedupe.buffer.size", "8388608",
                "inter.broker.listener.name", "PLAINTEXT"));
        String listeners =
                "PLAINTEXT://" + address(id) + (more.containsKey("listeners") ? "," + more.get("listeners") : "");
        if (version == Version.OLDEST) {
            settings.put("broker.id", "" + id);
            settings.put("zookeeper.connect", "127.0.0.1:" + ports.getFirst()[1]);
        } else {
            listeners += ",CONTROLLER://127.0.0.1:" + ports.get(id)[1];
            settings.putAll(kraft(id));
            settings.put("share.coordinator.state.topic.num.partitions", "3");
            settings.put("share.coordinator.state.topic.replication.factor", replicas);
            settings.put("share.coordinator.state.topic.min.isr", "1");
        }
        settings.putAll(more);
        settings.put("listeners", listeners);
        String file = write(id, settings);
        if (version == Version.NEWEST) {
            Child.Result format = Child.run(
                    "",
                    Map.of(),
                    version.java("kafka.tools.StorageTool", "format", "-t", "MkU3OEVBNTcwNTJENDM2Qk", "-c", file));
            if (format.exit() != 0) {
                throw new IOException(format.output());
            }
        }
    }

    private Map<String, String> kraft(int id) {
        String voters = IntStream.range(0, ports.size())
                .mapToObj(each -> each + "@127.0.0.1:" + ports.get(each)[1])
                .collect(Collectors.joining(","));
        return Map.of(
                "node.id", "" + id,
                "process.roles", "broker,controller",
                "controller.quorum.voters", voters,
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL",
                "broker.heartbeat.interval.ms", "500",
                "broker.session.timeout.ms", "4000");
    }

    private String data(int id) {
        return directory.resolve("data" + id).toString();
    }

    private String write(int id, Map<String, String> settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        try (Writer out = Files.newBufferedWriter(config(id))) {
            properties.store(out, null);
        }
        return config(id).toString();
    }

    private Path config(int id) {
        return directory.resolve("server" + id + ".properties");
    }

    private void run(int id, String... arguments) throws IOException {
        processes.put(
                id,
                new ProcessBuilder(version.java(arguments))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile()))
                        .start());
    }

    private Path log(int id) {
        return directory.resolve("server" + id + ".log");
    }

    void start(int id) throws IOException {
        run(id, "kafka.Kafka", config(id).toString());
    }

    /** Waits until all brokers are in the cluster. */
    void awaitAll() throws IOException {
        try (Admin admin = clients().admin()) {
            Await.until(
                    "Kafka runs",
                    START,
                    () -> !processes.values().stream().allMatch(Process::isAlive)
                            || Kafka.get(admin.describeCluster().nodes()).size() == ports.size());
        }
        for (Map.Entry<Integer, Process> process : processes.entrySet()) {
            if (!process.getValue().isAlive()) {
                throw new IOException("Kafka has ended:\n" + Files.readString(log(process.getKey())));
            }
        }
    }

    /** SIGKILL, and waits for the end. */
    void kill(int id) {
        Optional.ofNullable(processes.remove(id))
                .ifPresent(process -> process.destroyForcibly().onExit().join());
    }

    private String address(int id) {
        return "127.0.0.1:" + ports.get(id)[0];
    }

    /** The port that the broker's settings were given. */
    int sparePort(int id) {
        return ports.get(id)[2];
    }

    Kafka clients() {
        return new Kafka(
                IntStream.range(0, ports.size()).mapToObj(this::address).collect(Collectors.joining(",")),
                Optional.empty());
    }

    @Override
    public void close() {
        List.copyOf(processes.keySet()).forEach(this::kill);
    }
}

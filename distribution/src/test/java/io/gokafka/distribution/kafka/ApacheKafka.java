package io.gokafka.distribution.kafka;

import io.gokafka.kit.process.KafkaInstallation;
import io.gokafka.kit.process.Ports;
import io.gokafka.kit.process.ServerProcess;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

        /** The command that runs a class with this version's jars. */
        List<String> java(String... arguments) {
            return installed().java(arguments);
        }

        /** Skips the test where the jars are missing, except in CI. */
        private KafkaInstallation installed() {
            Path jars = Path.of(folder).toAbsolutePath();
            String missing = "NOT TESTED: " + jars + " is missing; run distribution/src/test/kafka.sh";
            if (!Files.isDirectory(jars) && "true".equals(System.getenv("CI"))) {
                throw new AssertionError(missing);
            }
            Assumptions.assumeTrue(Files.isDirectory(jars), missing);
            return new KafkaInstallation(jars, List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        }
    }

    private final Version version;
    private final Path directory;
    private final List<int[]> ports;
    private final Map<Integer, ServerProcess> processes = new HashMap<>();

    private ApacheKafka(Version version, Path directory, int brokers) {
        this.version = version;
        this.directory = directory;
        this.ports = IntStream.range(0, brokers).mapToObj(_ -> Ports.next(4)).toList();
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
        KafkaInstallation.write(
                config(ZOOKEEPER),
                Map.of(
                        "clientPortAddress",
                        "127.0.0.1",
                        "clientPort",
                        "" + ports.getFirst()[1],
                        "dataDir",
                        data(ZOOKEEPER)));
        run(
                ZOOKEEPER,
                new ProcessBuilder(version.java(
                        "-Dzookeeper.admin.enableServer=false",
                        "-Dzookeeper.jmx.log4j.disable=true",
                        "org.apache.zookeeper.server.ZooKeeperServerMain",
                        config(ZOOKEEPER).toString())));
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
            settings.put("listeners", listeners);
            settings.put("zookeeper.connect", "127.0.0.1:" + ports.getFirst()[1]);
        } else {
            settings.putAll(KafkaInstallation.kraft(id, Path.of(data(id)), listeners, controllers()));
            settings.put("broker.heartbeat.interval.ms", "500");
            settings.put("broker.session.timeout.ms", "4000");
            settings.put("share.coordinator.state.topic.num.partitions", "3");
            settings.put("share.coordinator.state.topic.replication.factor", replicas);
            settings.put("share.coordinator.state.topic.min.isr", "1");
        }
        more.forEach((key, value) -> {
            if (!key.equals("listeners")) {
                settings.put(key, value);
            }
        });
        if (version == Version.NEWEST) {
            version.installed().format(config(id), settings);
        } else {
            KafkaInstallation.write(config(id), settings);
        }
    }

    private Map<Integer, String> controllers() {
        return IntStream.range(0, ports.size())
                .boxed()
                .collect(Collectors.toMap(id -> id, id -> "127.0.0.1:" + ports.get(id)[1]));
    }

    private String data(int id) {
        return directory.resolve("data" + id).toString();
    }

    private Path config(int id) {
        return directory.resolve("server" + id + ".properties");
    }

    private void run(int id, ProcessBuilder command) throws IOException {
        processes
                .computeIfAbsent(id, _ -> new ServerProcess(directory.resolve("server" + id + ".log")))
                .launch(command);
    }

    void start(int id) throws IOException {
        run(id, version.installed().broker(config(id)));
    }

    /** Waits until all brokers are in the cluster. */
    void awaitAll() throws IOException {
        try (Admin admin = clients().admin()) {
            Await.until(
                    "Kafka runs",
                    START,
                    () -> !processes.values().stream().allMatch(ServerProcess::isRunning)
                            || Kafka.get(admin.describeCluster().nodes()).size() == ports.size());
        }
        for (ServerProcess process : processes.values()) {
            if (!process.isRunning()) {
                throw new IOException("Kafka has ended:\n" + process.logText());
            }
        }
    }

    /** SIGKILL, and waits for the end. */
    void kill(int id) {
        Optional.ofNullable(processes.remove(id)).ifPresent(ServerProcess::kill);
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

package io.gokafka.harness.downtime;

import static io.gokafka.harness.downtime.ClusterAdmin.get;

import io.gokafka.harness.Await;
import io.gokafka.harness.Shell;
import io.gokafka.harness.net.Network;
import io.gokafka.harness.net.Network.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Runs Apache Kafka with its defaults and {@code min.insync.replicas=2}. The first three brokers are also the controllers. */
public final class KafkaBrokers implements Brokers {
    private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qk";
    private static final int CONTROLLERS = 3;

    private final Path jars;
    private final Path folder;
    private final Network network;
    private final Optional<Path> slowSyncLibrary;
    private final List<Place> places = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    public KafkaBrokers(Path jars, Path folder, Network network, Optional<Path> slowSyncLibrary) {
        this.jars = jars;
        this.folder = folder;
        this.network = network;
        this.slowSyncLibrary = slowSyncLibrary;
    }

    @Override
    public List<String> start(int count) throws IOException {
        Files.createDirectories(folder);
        for (int broker = 1; broker <= count; broker++) {
            places.add(network.add(broker));
        }
        for (Place place : places) {
            Path config = Files.writeString(file(place.number(), "properties"), config(place));
            Shell.run(
                    "",
                    java(
                            place.number(),
                            "kafka.tools.StorageTool",
                            "format",
                            "-t",
                            CLUSTER_ID,
                            "-c",
                            config.toString()));
        }
        for (Place place : places) {
            processes.add(launch(place.number()));
        }
        awaitRunningBrokers();
        return addresses();
    }

    private String config(Place place) {
        boolean isController = place.number() <= CONTROLLERS;
        return """
                node.id=%d
                process.roles=broker%s
                listeners=PLAINTEXT://%s%s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=%s
                log.dirs=%s
                min.insync.replicas=2
                """.formatted(
                        place.number(),
                        isController ? ",controller" : "",
                        place.kafka().bind(),
                        isController ? ",CONTROLLER://" + place.raft().bind() : "",
                        places.stream()
                                .limit(CONTROLLERS)
                                .map(each -> each.number() + "@" + each.raft().advertised())
                                .collect(Collectors.joining(",")),
                        folder.resolve("data/node" + place.number()));
    }

    private Process launch(int broker) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        java(broker, "kafka.Kafka", file(broker, "properties").toString()))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(file(broker, "log").toFile()));
        slowSyncLibrary.ifPresent(library -> builder.environment().put("LD_PRELOAD", library.toString()));
        builder.environment().put("HARNESS_SLOW", file(broker, "slow").toString());
        return builder.start();
    }

    /** The heap and the collector are those of Kafka's scripts. The compiler is that of gokafka's brokers in these runs. */
    private List<String> java(int broker, String... arguments) {
        List<String> command = new ArrayList<>(places.get(broker - 1).command());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx1G", "-Xms1G", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20"));
        command.addAll(List.of("-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-cp", jars + "/*"));
        command.addAll(List.of(arguments));
        return command;
    }

    private void awaitRunningBrokers() {
        List<String> running = addresses();
        try (ClusterAdmin admin = new ClusterAdmin(running)) {
            Await.until(
                    "Kafka's brokers are in the cluster, see " + folder,
                    ClusterAdmin.TIMEOUT,
                    () -> get(admin.client().describeCluster().nodes()).size() == running.size());
        }
    }

    @Override
    public int controller() {
        try (ClusterAdmin admin = new ClusterAdmin(addresses())) {
            return get(admin.client().describeMetadataQuorum().quorumInfo()).leaderId();
        }
    }

    @Override
    public long pid(int broker) {
        return processes.get(broker - 1).pid();
    }

    @Override
    public void slowDownSyncs(int broker) throws IOException {
        Files.createFile(file(broker, "slow"));
    }

    @Override
    public void restart(int broker) throws IOException {
        stop(broker);
        processes.set(broker - 1, launch(broker));
        awaitRunningBrokers();
    }

    /** Kafka has no drain. Its operators make the broker the last replica, and elect the preferred leaders. */
    @Override
    public void drain(int broker) {
        try (ClusterAdmin admin = new ClusterAdmin(addresses())) {
            Set<TopicPartition> changed = reassign(admin, broker, _ -> broker);
            get(admin.client().electLeaders(ElectionType.PREFERRED, changed).partitions());
        }
    }

    @Override
    public void remove(int broker) {
        try (ClusterAdmin admin = new ClusterAdmin(addresses())) {
            var _ = reassign(
                    admin,
                    broker,
                    replicas -> places.stream()
                            .map(Place::number)
                            .filter(each -> !replicas.contains(each))
                            .findFirst()
                            .orElseThrow());
            admin.awaitNoLeaderOn(broker);
            admin.awaitInSync();
        }
        stop(broker);
    }

    /** Takes the broker out of each list of replicas, and appends a replacement. Returns the changed partitions. */
    private static Set<TopicPartition> reassign(
            ClusterAdmin admin, int broker, ToIntFunction<List<Integer>> replacement) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        admin.partitions().forEach((partition, info) -> {
            List<Integer> replicas = info.replicas().stream().map(Node::id).toList();
            if (replicas.contains(broker)) {
                List<Integer> target = Stream.concat(
                                replicas.stream().filter(each -> each != broker),
                                Stream.of(replacement.applyAsInt(replicas)))
                        .toList();
                moves.put(partition, Optional.of(new NewPartitionReassignment(target)));
            }
        });
        get(admin.client().alterPartitionReassignments(moves).all());
        return moves.keySet();
    }

    private void stop(int broker) {
        Process process = processes.get(broker - 1);
        process.destroy();
        Await.until("Kafka's broker " + broker + " stops", ClusterAdmin.TIMEOUT, () -> !process.isAlive());
    }

    private List<String> addresses() {
        return places.stream()
                .filter(place -> processes.get(place.number() - 1).isAlive())
                .map(place -> place.kafka().advertised())
                .toList();
    }

    private Path file(int broker, String extension) {
        return folder.resolve("node" + broker + "." + extension);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}

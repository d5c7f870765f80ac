package io.gokafka.harness.downtime;

import static io.gokafka.harness.downtime.ClusterAdmin.get;

import io.gokafka.harness.net.Network;
import io.gokafka.harness.net.Network.Place;
import io.gokafka.kit.process.KafkaInstallation;
import io.gokafka.kit.process.ServerProcess;
import io.gokafka.tck.consensus.Await;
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

    private static final int CONTROLLERS = 3;

    private final KafkaInstallation kafka;
    private final Path folder;
    private final Network network;
    private final Optional<Path> slowSyncLibrary;
    private final List<Place> places = new ArrayList<>();
    private final List<ServerProcess> processes = new ArrayList<>();

    public KafkaBrokers(Path jars, Path folder, Network network, Optional<Path> slowSyncLibrary) {
        // The compiler is that of gokafka's brokers in these runs.
        this.kafka = KafkaInstallation.asByKafkasScripts(jars, "-XX:-UsePerfData", "-XX:TieredStopAtLevel=1");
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
            kafka.format(file(place.number(), "properties"), settings(place));
            processes.add(new ServerProcess(file(place.number(), "log")));
        }
        for (Place place : places) {
            launch(place.number());
        }
        awaitRunningBrokers();
        return addresses();
    }

    private Map<String, String> settings(Place place) {
        Map<Integer, String> controllers = places.stream()
                .limit(CONTROLLERS)
                .collect(Collectors.toMap(Place::number, each -> each.raft().advertised()));
        Map<String, String> settings = KafkaInstallation.kraft(
                place.number(),
                folder.resolve("data/node" + place.number()),
                "PLAINTEXT://" + place.kafka().bind(),
                controllers);
        settings.put("min.insync.replicas", "2");
        return settings;
    }

    private void launch(int broker) throws IOException {
        ProcessBuilder builder = kafka.broker(file(broker, "properties"));
        builder.command().addAll(0, places.get(broker - 1).command());
        slowSyncLibrary.ifPresent(library -> builder.environment().put("LD_PRELOAD", library.toString()));
        builder.environment().put("HARNESS_SLOW", file(broker, "slow").toString());
        processes.get(broker - 1).launch(builder);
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
        launch(broker);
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
        ServerProcess process = processes.get(broker - 1);
        process.handle().destroy();
        Await.until("Kafka's broker " + broker + " stops", ClusterAdmin.TIMEOUT, () -> !process.isRunning());
    }

    private List<String> addresses() {
        return places.stream()
                .filter(place -> processes.get(place.number() - 1).isRunning())
                .map(place -> place.kafka().advertised())
                .toList();
    }

    private Path file(int broker, String extension) {
        return folder.resolve("node" + broker + "." + extension);
    }

    @Override
    public void close() {
        processes.forEach(ServerProcess::kill);
    }
}

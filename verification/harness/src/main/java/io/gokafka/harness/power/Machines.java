package io.gokafka.harness.power;

import io.gokafka.api.BrokerId;
import io.gokafka.client.GokafkaClient;
import io.gokafka.harness.Folders;
import io.gokafka.harness.cluster.Cluster;
import io.gokafka.harness.cluster.Credentials;
import io.gokafka.harness.cluster.Layout;
import io.gokafka.harness.cluster.Node;
import io.gokafka.harness.cluster.NodeStorage;
import io.gokafka.kit.process.Shell;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The brokers of a scenario and their disks, on one power supply. For one thread. */
final class Machines implements AutoCloseable {
    /** The limit of each wait. The test asserts no times, and must pass on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String COMPACTION_LOGGER = "io.gokafka.broker.partition.Compaction";

    private final Path image;
    private final Path temporary;
    private final String jvmOptions;
    private final List<String> ids;
    private final CachedDisks disks;
    private final Cluster cluster;

    Machines(Scenario scenario, Scratch scratch) {
        Path folder = scratch.folder(scenario);
        image = scratch.image();
        temporary = folder.resolve("tmp");
        jvmOptions = "-XX:-UsePerfData -XX:TieredStopAtLevel=1 -Dgokafka.test.mostly-direct=true -Djava.io.tmpdir="
                + temporary;
        ids = IntStream.rangeClosed(1, scenario.brokers())
                .mapToObj(number -> "node" + number)
                .toList();
        disks = new CachedDisks(scratch.diskProgram(), folder, scenario.fileSystem(), ids);
        Layout layout = new Layout(
                image,
                folder,
                scenario.settings(),
                Map.of("GOKAFKA_HEAP", "256m", "GOKAFKA_JVM_OPTS", jvmOptions),
                _ -> new NodeStorage(scenario.storage(), List.of(), false));
        cluster = new Cluster(layout, new LoopbackNetwork(), TIMEOUT);
    }

    /** Founds the cluster on new file systems. */
    void begin(long diskSeed) throws IOException {
        disks.format();
        remount(diskSeed);
        cluster.begin(ids.size());
        Await.until("all brokers vote on the metadata", TIMEOUT, () -> {
            cluster.connectToAll().close();
            return true;
        });
    }

    List<Node> nodes() {
        return cluster.nodes();
    }

    String bootstrap() {
        return String.join(",", cluster.kafka());
    }

    Path data(Node node) {
        return disks.volume(node.id());
    }

    void startBrokers() throws IOException {
        cluster.startAll();
    }

    /** Waits until each replica works and has caught up. */
    void awaitInSync() {
        for (Node node : nodes()) {
            Await.until(
                    node.id() + " is in sync",
                    TIMEOUT,
                    () -> nodes().stream().anyMatch(Node::hasEnded) || node.isInSync());
        }
        requireRunning();
    }

    /** Lasts until the next start. Above the level debug, a broker logs only its first five rounds. */
    void logEveryCompaction() {
        try (GokafkaClient client = GokafkaClient.connect(Credentials.config(String.join(",", cluster.grpc())))) {
            for (Node node : nodes()) {
                Await.until(
                        node.id() + " logs every compaction",
                        TIMEOUT,
                        () -> client.brokers()
                                .logLevels(new BrokerId(node.id()), Map.of(COMPACTION_LOGGER, "debug"))
                                .containsKey(COMPACTION_LOGGER));
            }
        }
    }

    void requireRunning() {
        for (Node node : nodes()) {
            if (node.hasEnded()) {
                throw new IllegalStateException(node.id() + " has ended by itself");
            }
        }
    }

    /** Lets all machines lose their power after so many flushes of one broker's disk. Does not wait. */
    void orderCut(Node counted, int flushes) throws IOException {
        disks.orderCut(
                counted.id(),
                flushes,
                nodes().stream().filter(Node::isRunning).map(Node::pid).toList());
    }

    boolean isCut() throws IOException {
        return disks.isCut();
    }

    /**
     * Cuts the power unless that has happened, and returns the number of lost blocks. Until {@link #remount}, the data directories show what the brokers saw last.
     */
    int completeCut() throws IOException {
        orderCut(nodes().getFirst(), 0);
        int lostBlocks = disks.awaitCut();
        for (Node node : nodes()) {
            Await.until(node.id() + " is dead", TIMEOUT, () -> !node.isRunning());
            if (!node.wasKilled()) {
                throw new IllegalStateException(node.id() + " has ended by itself before the cut");
            }
        }
        return lostBlocks;
    }

    /** Forgets the page cache, and mounts what the disks have kept. */
    void remount(long diskSeed) throws IOException {
        disks.unmount();
        Folders.delete(temporary); // killed brokers leave native libraries there
        Files.createDirectories(temporary);
        disks.mount(diskSeed);
    }

    /** Runs {@code storage verify} on the data of a dead broker. */
    void verifyStorage(Node node, Findings findings) {
        try {
            Shell.run(
                    "env",
                    "GOKAFKA_JVM_OPTS=" + jvmOptions,
                    "timeout",
                    "--verbose",
                    TIMEOUT.toSeconds() + "s",
                    image.resolve("bin/gokafka").toString(),
                    "storage",
                    "verify",
                    data(node).toString());
        } catch (IOException e) {
            findings.add(Findings.Kind.REPORTED_DAMAGE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } finally {
            disks.unmount();
        }
    }
}

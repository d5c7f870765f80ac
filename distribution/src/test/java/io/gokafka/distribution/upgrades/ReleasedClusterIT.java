package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** This version opens the three-broker data of every release, after all brokers were killed and with node3 lagging behind. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class ReleasedClusterIT {
    private static final String TOO_OLD = "is too old for a rolling upgrade to this version. Stop all brokers";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    @TempDir
    private static Path keys;

    @BeforeAll
    static void makeKeys() throws Exception {
        Image.built().secureInit(keys);
    }

    @ParameterizedTest
    @EnumSource
    void opensOneBrokerAtATime(ClusterSample sample) throws Exception {
        try (StoredCluster stored = StoredCluster.unpack(sample, folder, keys.resolve("secure"))) {
            TestCluster cluster = stored.cluster();
            // The lagging broker comes first, so it has the best chance to lead with what little it has.
            for (BrokerNode node : cluster.nodes().reversed()) {
                startAndAwaitPorts(node);
            }
            stored.awaitUpgrade(cluster.nodes());
            stored.check();
            stored.checkLaggingCopy();

            cluster.close();
            for (BrokerNode node : cluster.nodes()) {
                node.start();
            }
            stored.awaitUpgrade(cluster.nodes());
            stored.check();
            stored.resume();
        }
    }

    /** Removing a broker does not depend on the data's format, so one sample of each consensus plugin and the previous release suffice. */
    @ParameterizedTest
    @EnumSource(names = {"FORMAT_1", "FORMAT_3_RAFT", "FORMAT_7"})
    void opensWithoutTheThirdBrokerOnceItIsRemoved(ClusterSample sample) throws Exception {
        try (StoredCluster stored = StoredCluster.unpack(sample, folder, keys.resolve("secure"))) {
            TestCluster cluster = stored.cluster();
            List<BrokerNode> survivors = cluster.nodes().subList(0, 2);
            for (BrokerNode node : survivors) {
                startAndAwaitPorts(node);
                Await.until(node::logText, START_TIMEOUT, () -> node.logText().contains("Started broker"));
            }
            // A killed release can leave a tail that looks like lost writes, and node3 might have had the only other
            // copy.
            boolean isInDoubt =
                    survivors.stream().anyMatch(node -> node.logText().contains("Discarding "));
            if (isInDoubt) {
                for (BrokerNode node : survivors) {
                    node.kill();
                    startAndAwaitPorts(node, "--set", "metadata-accept-loss=true");
                }
            }
            // Two of three brokers must not raise the level, because the third may return with its old version.
            if (sample.release.level < Release.PREVIOUS.level) {
                awaitGate(cluster, "node3 is not responding");
                String status = cluster.attempt("status", "--timeout", "15s").err();
                assertTrue(status.contains("node3 is not responding"), status);
            }
            Await.until(
                    () -> "node3 blocks a raise: " + cluster.attempt("brokers", "raise-level"),
                    Kafka.TIMEOUT,
                    () -> cluster.attempt("brokers", "raise-level").err().contains("node3 is not responding"));
            assertTrue(cluster.run("brokers", "list").contains("node3"));
            if (isInDoubt) {
                recoverAllTopics(cluster);
            }

            cluster.run("brokers", "remove", "node3", "--timeout", "150s");

            stored.awaitUpgrade(survivors);
            stored.check();
            stored.resume();
        }
    }

    /** The oldest and the newest release that is too old, with each consensus plugin. The part "upgrades" builds these releases. */
    @ParameterizedTest
    @EnumSource(names = {"FORMAT_1", "FORMAT_3_RAFT", "FORMAT_6", "FORMAT_6_RAFT"})
    void refusesToStartWhileTheThirdBrokerRunsItsOldVersion(ClusterSample sample) throws Exception {
        Image released = sample.release.image();
        try (StoredCluster stored = StoredCluster.unpack(sample, folder, keys.resolve("secure"))) {
            TestCluster cluster = stored.cluster();
            BrokerNode old = cluster.node(2);
            old.use(released);
            startAndAwaitPorts(old, stored.releasedFlags());
            // It has no majority yet.
            assertExitsUntouched(cluster.node(0), "broker 'node3' at " + old.grpc() + " " + TOO_OLD);

            // This is an attempt at a rolling upgrade.
            List<BrokerNode> others = cluster.nodes().subList(0, 2);
            for (BrokerNode node : others) {
                node.use(released);
                node.start(stored.releasedFlags());
            }
            cluster.nodes().forEach(cluster::awaitReady);
            cluster.node(1).stop();
            cluster.node(1).use(Image.built());
            assertExitsUntouched(cluster.node(1), TOO_OLD);

            // Brokers that start while it is down cannot refuse, so they wait.
            cluster.node(0).stop();
            old.stop();
            for (BrokerNode node : others) {
                node.use(Image.built());
                startAndAwaitPorts(node);
            }
            awaitGate(cluster, "node3 is not responding");
            startAndAwaitPorts(old, stored.releasedFlags());
            awaitGate(cluster, "node3 is too old for a rolling upgrade");

            old.kill();
            old.use(Image.built());
            old.start();
            stored.awaitUpgrade(cluster.nodes());
            stored.check();

            old.stop();
            old.use(released);
            assertExitsUntouched(old, "version of gokafka", stored.releasedFlags());
        }
    }

    private static void recoverAllTopics(TestCluster cluster) {
        for (String row :
                cluster.run("topics", "list", "--internal").lines().skip(1).toList()) {
            cluster.run("topics", "recover", row.split(" ")[0], "--accept-loss");
        }
    }

    private static void assertExitsUntouched(BrokerNode node, String why, String... flags) throws IOException {
        Map<Path, Integer> before = contents(node.data());
        node.start(flags);
        Await.until(() -> node.id() + " exits:\n" + node.logText(), START_TIMEOUT, () -> !node.isRunning());
        assertNotEquals(0, node.exitCode().orElseThrow(), node::logText);
        assertTrue(node.lastOutput().contains(why), node::logText);
        assertEquals(before, contents(node.data()));
    }

    /** Waits until node1 and node2 serve no clients for this reason. */
    private static void awaitGate(TestCluster cluster, String why) {
        for (BrokerNode node : cluster.nodes().subList(0, 2)) {
            Await.until(
                    () -> node.id() + " logs that " + why + ":\n" + node.logText(),
                    Kafka.TIMEOUT,
                    () -> node.logText()
                            .lines()
                            .anyMatch(line -> line.contains("Not serving clients") && line.contains(why)));
            assertFalse(node.isReady());
        }
    }

    /** A broker without a majority cannot become ready. */
    private static void startAndAwaitPorts(BrokerNode node, String... flags) throws IOException {
        node.start(flags);
        Await.until(() -> node.id() + " listens:\n" + node.logText(), START_TIMEOUT, () -> {
            assertTrue(node.isRunning(), node::logText);
            new Socket(InetAddress.getLoopbackAddress(), node.ports()[0]).close();
            return true;
        });
    }

    /** A hash of each file, and 0 for each directory. */
    private static Map<Path, Integer> contents(Path directory) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                hashes.put(
                        directory.relativize(path),
                        Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path)));
            }
        }
        return hashes;
    }
}

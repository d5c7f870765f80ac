package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** This version opens the three-broker data of every release, after all brokers were killed and with node3 lagging behind. */
@Execution(ExecutionMode.CONCURRENT)
class ReleasedClusterIT {
    @TempDir
    private Path folder;

    @TempDir
    private static Path keys;

    @BeforeAll
    static void makeKeys() throws Exception {
        Image.built().secureInit(keys);
    }

    /** This sample needs the most work: three conversions, and a consensus plugin that its directories do not name. */
    @Test
    @Tag("ci")
    void legacyRocksDbClusterOpensOneBrokerAtATime() throws Exception {
        opensOneBrokerAtATime(ClusterSample.FORMAT_3_RAFT);
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(mode = Mode.EXCLUDE, names = "FORMAT_3_RAFT")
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

    @ParameterizedTest
    @Tag("long")
    @EnumSource
    void opensWithoutTheThirdBrokerOnceItIsRemoved(ClusterSample sample) throws Exception {
        try (StoredCluster stored = StoredCluster.unpack(sample, folder, keys.resolve("secure"))) {
            TestCluster cluster = stored.cluster();
            List<BrokerNode> survivors = cluster.nodes().subList(0, 2);
            for (BrokerNode node : survivors) {
                startAndAwaitPorts(node);
            }
            awaitThirdHoldsLevel(cluster, sample);

            cluster.run("brokers", "remove", "node3", "--timeout", "150s");

            stored.awaitUpgrade(survivors);
            stored.check();
            stored.resume();
        }
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(mode = Mode.EXCLUDE, names = "FORMAT_7")
    void refusesToStartWhileTheThirdBrokerRunsItsOldVersion(ClusterSample sample) throws Exception {
        Image released = sample.release.image();
        try (StoredCluster stored = StoredCluster.unpack(sample, folder, keys.resolve("secure"))) {
            TestCluster cluster = stored.cluster();
            BrokerNode old = cluster.node(2);
            old.use(released);
            startAndAwaitPorts(old, stored.releasedFlags());
            for (BrokerNode node : cluster.nodes().subList(0, 2)) {
                Map<Path, Integer> before = contents(node.data());
                node.start();
                Await.until(
                        () -> node.id() + " exits:\n" + node.logText(), TestCluster.TIMEOUT, () -> !node.isRunning());

                assertEquals(1, node.exitCode().orElseThrow(), node::logText);
                assertTrue(node.lastOutput().contains("node3"), node::logText);
                assertTrue(node.lastOutput().contains("stop all brokers"), node::logText);
                assertEquals(before, contents(node.data()));
            }

            old.stop();
            old.use(Image.built());
            for (BrokerNode node : cluster.nodes()) {
                node.start();
            }
            stored.awaitUpgrade(cluster.nodes());
            stored.check();
        }
    }

    /** Two of three brokers must not raise the level, because the third may return with its old version. */
    private static void awaitThirdHoldsLevel(TestCluster cluster, ClusterSample sample) {
        Await.until(
                () -> "the missing broker blocks a raise: " + cluster.attempt("brokers", "raise-level"),
                Kafka.TIMEOUT,
                () -> cluster.attempt("brokers", "raise-level").err().contains("node3 is not responding"));
        assertTrue(cluster.run("brokers", "list").contains("node3"));
        if (sample.release != Release.LATEST) {
            assertFalse(cluster.node(0).isReady());
            assertFalse(cluster.node(1).isReady());
        }
    }

    /** A broker without a majority cannot become ready. */
    private static void startAndAwaitPorts(BrokerNode node, String... flags) throws IOException {
        node.start(flags);
        Await.until(() -> node.id() + " listens:\n" + node.logText(), Kafka.TIMEOUT.multipliedBy(3), () -> {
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

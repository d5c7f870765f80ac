package io.gokafka.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a power cut, a corrupt byte in a broker's last fsync looks like a torn write. That must not cost a record that is intact elsewhere. */
@Execution(ExecutionMode.CONCURRENT)
class CorruptTailIT {
    private static final String TOPIC = "orders";

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void aDamagedReplicaDoesNotOutvoteTheIntactOne() throws Exception {
        try (TestCluster cluster = TestCluster.ofThree(folder)) {
            corruptWhileOneIsAway(cluster);
        }
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"rocksdb, jgroups-raft", "rocksdb, builtin", "file, jgroups-raft", "file, builtin"})
    void oneIntactCopyIsEnoughWithAnyPlugins(String storage, String consensus) throws Exception {
        try (TestCluster cluster = TestCluster.ofThree(folder, "storage=" + storage, "consensus=" + consensus)) {
            corruptWhileOneIsAway(cluster);
            corruptTwoInAPowerCutOfAll(cluster);
        }
    }

    private static void corruptWhileOneIsAway(TestCluster cluster) throws Exception {
        BrokerNode intact = cluster.node(0);
        BrokerNode damaged = cluster.node(1);
        BrokerNode away = cluster.node(2);
        cluster.run("topics", "create", TOPIC);
        send(cluster, "first");
        cluster.nodes().forEach(cluster::awaitInSync);
        away.stop();
        send(cluster, "acknowledged-by-two");
        intact.kill();
        damaged.kill();
        cutPowerAndCorrupt(damaged, "acknowledged-by-two");

        damaged.start();
        away.start();
        Await.until(
                "the two brokers report that they cannot elect a leader",
                Kafka.TIMEOUT,
                () -> away.logText().contains(intact.id() + " is unreachable; " + damaged.id() + " is unable to vote"));
        intact.start();
        cluster.nodes().forEach(cluster::awaitInSync);
        assertEquals(List.of("first", "acknowledged-by-two"), values(cluster));
    }

    private static void corruptTwoInAPowerCutOfAll(TestCluster cluster) throws Exception {
        send(cluster, "corrupt-on-two");
        for (BrokerNode node : cluster.nodes()) {
            Await.until("each broker has the record", Kafka.TIMEOUT, () -> has(node, "corrupt-on-two"));
        }
        for (BrokerNode node : cluster.nodes()) {
            node.kill();
        }
        cutPowerAndCorrupt(cluster.node(0), "corrupt-on-two");
        cutPowerAndCorrupt(cluster.node(1), "corrupt-on-two");
        for (BrokerNode node : cluster.nodes()) {
            node.start();
        }
        cluster.nodes().forEach(cluster::awaitInSync);
        send(cluster, "last");
        assertEquals(List.of("first", "acknowledged-by-two", "corrupt-on-two", "last"), values(cluster));
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"rocksdb", "file"})
    void aSingleBrokerRecoversByItselfAndKeepsWhatItDiscards(String storage) throws Exception {
        try (TestCluster cluster = new TestCluster(folder, "storage=" + storage)) {
            BrokerNode node = cluster.add();
            cluster.startAll();
            cluster.run("topics", "create", TOPIC);
            send(cluster, "first");
            send(cluster, "the-only-copy");
            node.kill();
            cutPowerAndCorrupt(node, "the-only-copy");

            cluster.startAll();
            send(cluster, "last");

            assertEquals(List.of("first", "last"), values(cluster));
            assertTrue(node.logText().contains("Discarding "), node::logText);
            assertTrue(has(node, "he-only-copy"), "the discarded bytes are kept");
        }
    }

    private static void send(TestCluster cluster, String value) {
        try (var producer = Kafka.of(cluster).producer()) {
            Kafka.get(producer.send(new ProducerRecord<>(TOPIC, 0, null, value)));
        }
    }

    private static List<String> values(TestCluster cluster) {
        return Reading.values(Reading.all(Kafka.of(cluster), TOPIC, 0));
    }

    /** A power cut loses the notes of how far the logs were fsynced, since those are not fsynced themselves. */
    private static void cutPowerAndCorrupt(BrokerNode node, String value) throws IOException {
        assertTrue(has(node, value));
        for (Path file : files(node)) {
            String name = file.getFileName().toString();
            String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (name.endsWith(".frames") || name.equals("synced")) {
                Files.delete(file);
            } else if (content.contains(value)) {
                Files.writeString(file, content.replace(value, "?" + value.substring(1)), StandardCharsets.ISO_8859_1);
            }
        }
    }

    private static boolean has(BrokerNode node, String value) {
        try {
            for (Path file : files(node)) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(value)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The files with records or notes, which a running broker neither renames nor deletes during this test. */
    private static List<Path> files(BrokerNode node) throws IOException {
        try (Stream<Path> tree = Files.walk(node.data().resolve("storage"))) {
            return tree.filter(file -> !file.toString().contains("/index/"))
                    .filter(file ->
                            file.getFileName().toString().matches(".*\\.(log|frames)|synced|(journal|discarded)~.*"))
                    .toList();
        }
    }
}

package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Metadata;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Bank;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Planned work fails no send and loses no acknowledged record of Java's client, librdkafka, sarama and {@link KafkaGoModel}, with their defaults. */
@Tag("long")
class PlannedWorkIT {
    private static final int PARTITIONS = 48;
    private static final Path SARAMA = Path.of("target/sarama-sender");
    private static final String LIBRDKAFKA = "src/test/resources/io/gokafka/distribution/upgrades/librdkafka-sender.py";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"jgroups-raft", "builtin"})
    void noSendFailsAndNoRecordIsLost(String consensus) throws Exception {
        Assumptions.assumeTrue(Files.exists(SARAMA), "needs distribution/src/test/sarama.sh");
        String store =
                "object-store=" + Files.createDirectory(folder.resolve("store")).toUri();
        try (TestCluster cluster = new TestCluster(folder, "consensus=" + consensus, store, "balance-delay=2s");
                SendLedger sends = new SendLedger()) {
            for (int i = 0; i < 3; i++) {
                cluster.add().use(Release.PREVIOUS.image());
            }
            cluster.startAll();
            Kafka kafka = Kafka.of(cluster);
            String topic = kafka.topic(PARTITIONS);
            startClients(sends, kafka, topic);

            work(cluster, topic, sends);

            sends.finish();
            Set<String> lost = new HashSet<>(sends.acknowledged());
            Bank.readCommitted(kafka, topic).forEach(record -> lost.remove(record.value()));
            assertAll(
                    "the logs are in " + folder,
                    () -> assertEquals(Set.of(), lost, "lost records"),
                    () -> assertEquals(List.of(), List.copyOf(sends.failures()), "failed sends"));
        }
    }

    private void startClients(SendLedger sends, Kafka kafka, String topic) throws IOException {
        sends.start("java", Sender.ofJava(kafka, topic, sends));
        sends.start(
                "librdkafka",
                Sender.ofProgram(
                        folder.resolve("librdkafka.log"),
                        sends,
                        "/usr/bin/python3",
                        LIBRDKAFKA,
                        kafka.bootstrap(),
                        topic));
        sends.start(
                "sarama",
                Sender.ofProgram(folder.resolve("sarama.log"), sends, SARAMA.toString(), kafka.bootstrap(), topic));
        sends.start("kafka-go", KafkaGoModel.start(kafka, topic, PARTITIONS, sends));
    }

    private static void work(TestCluster cluster, String topic, SendLedger sends) throws Exception {
        sends.begin("upgrade");
        roll(cluster, topic);

        sends.begin("restart");
        roll(cluster, topic);

        sends.begin("join-and-backup");
        BrokerNode fourth = cluster.add();
        fourth.start("--join-addr", cluster.node(0).grpc());
        cluster.awaitReady(fourth);
        awaitPartitions(
                cluster,
                topic,
                "balance has begun",
                all -> all.anyMatch(each -> each.replicas().contains(new BrokerId(fourth.id()))));
        cluster.run("backups", "create");
        cluster.run("brokers", "balance", "--wait");
        cluster.run("backups", "verify", "latest");
        awaitPreferredLeaders(cluster, topic);

        sends.begin("drain");
        cluster.run("brokers", "drain", "node1");
        sends.begin("end-of-drain");
        cluster.run("brokers", "drain", "node1", "--cancel");
        awaitPartitions(
                cluster,
                topic,
                "node1 leads again",
                all -> all.anyMatch(each -> each.leader().equals(Optional.of(new BrokerId("node1")))));
        awaitPreferredLeaders(cluster, topic);

        sends.begin("removal");
        cluster.run("brokers", "remove", "node1", "--timeout", "120s");
        cluster.node(0).stop();
        awaitPreferredLeaders(cluster, topic);
    }

    private static void roll(TestCluster cluster, String topic) throws Exception {
        for (BrokerNode node : cluster.nodes()) {
            node.stop();
            node.use(Image.built());
            node.start();
            cluster.awaitReady(node);
            cluster.nodes().forEach(cluster::awaitInSync);
        }
        awaitPreferredLeaders(cluster, topic);
    }

    private static void awaitPreferredLeaders(TestCluster cluster, String topic) {
        awaitPartitions(
                cluster,
                topic,
                "the preferred replicas lead",
                all -> all.allMatch(
                        each -> each.leader().equals(Optional.of(each.replicas().getFirst()))));
    }

    private static void awaitPartitions(
            TestCluster cluster, String topic, String what, Predicate<Stream<Metadata.Partition>> condition) {
        try (GokafkaClient client = cluster.connect()) {
            Await.until(
                    what,
                    Kafka.TIMEOUT.multipliedBy(2),
                    () -> condition.test(client.topics().describe(topic).partitions().stream()));
        }
    }
}

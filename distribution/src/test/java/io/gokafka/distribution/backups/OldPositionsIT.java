package io.gokafka.distribution.backups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.Consumer;
import io.gokafka.client.ConsumerConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Who may move a restored offset without being a group member. Each test has its own group, which the restore sets to 3 of 10. A new consumer that
 * seeks to 8 stands in for one that kept its old position and reconnected, because the broker cannot tell them apart.
 */
@NullMarked
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class OldPositionsIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long RESTORED = 3;
    private static final long OLD = 8;
    private static final long END = 10;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final List<String> GROUPS =
            List.of("plain", "transactional", "subscribed", "failover", "handed", "tool", "admin", "own", "reset");

    private TestCluster cluster;
    private Kafka kafka;

    @BeforeAll
    void restore(@TempDir Path folder) throws Exception {
        cluster = TestCluster.ofThree(
                folder,
                "object-store=" + Files.createDirectory(folder.resolve("store")).toUri());
        kafka = Kafka.of(cluster);
        cluster.run("topics", "create", ORDERS.topic(), "--partitions", "1");
        kafka.fill(ORDERS.topic(), 0, (int) END);
        try (Admin admin = kafka.admin()) {
            GROUPS.forEach(group -> alter(admin, group, RESTORED));
        }
        cluster.run("backups", "create");
        cluster.run("backups", "restore", "1", "--topics", ORDERS.topic(), "--replace");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void aLagMonitorWithTheSameClientIdDoesNotAdmitAnOldPosition() {
        try (var monitor = assigned("plain", "client.id", "shared");
                var stale = assigned("plain", "client.id", "shared")) {
            stale.seek(ORDERS, OLD);
            assertEquals(RESTORED, committed(monitor));
            assertThrows(CommitFailedException.class, stale::commitSync);

            readToTheEnd(stale);
            assertEquals(RESTORED, committed(stale));
            assertThrows(CommitFailedException.class, stale::commitSync);
            assertThrows(
                    CommitFailedException.class, () -> stale.commitSync(Map.of(ORDERS, new OffsetAndMetadata(END))));
            assertEquals(RESTORED, committed(monitor));

            stale.seek(ORDERS, committed(stale));
            readToTheEnd(stale);
            stale.commitSync();
            assertEquals(END, committed(monitor));
        }
    }

    @Test
    void aTransactionCommitsOnlyOnceItsConsumerHasRewound() {
        try (var consumer = assigned("transactional");
                var producer = kafka.producer("transactional.id", "transactional")) {
            producer.initTransactions();
            consumer.seek(ORDERS, OLD);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertEquals(RESTORED, committed(consumer));
                assertThrows(CommitFailedException.class, () -> commit(producer, consumer.groupMetadata(), OLD));
                producer.abortTransaction();
            }

            consumer.seek(ORDERS, committed(consumer));
            readToTheEnd(consumer);
            commit(producer, consumer.groupMetadata(), END);
            assertEquals(END, committed(consumer));
        }
    }

    /** Clients from before KIP-447 commit this way, and so do KafkaJS and Sarama. */
    @Test
    void aTransactionThatDoesNotNameItsMemberCommits() {
        try (var member = kafka.consumer("group.id", "subscribed");
                var outsider = assigned("subscribed");
                var producer = kafka.producer("transactional.id", "subscribed")) {
            producer.initTransactions();
            member.subscribe(List.of(ORDERS.topic()));
            readToTheEnd(member);

            commit(producer, outsider.groupMetadata(), END);

            assertEquals(END, committed(member));
        }
    }

    @Test
    void aConsumerThatStartedAtTheOffsetCommitsAfterItsCoordinatorCrashes() throws Exception {
        try (GokafkaClient client = cluster.connect();
                var consumer = assigned("failover", "client.id", "worker")) {
            assertEquals(RESTORED, consumer.position(ORDERS));
            consumer.commitSync();
            readToTheEnd(consumer);
            BrokerNode coordinator = cluster.node(
                    client.ask(new FindCoordinator("failover")).coordinator().id());

            coordinator.kill();
            consumer.commitSync();

            assertEquals(END, committed(consumer));
            coordinator.start();
            cluster.awaitInSync(coordinator);
        }
    }

    /** Flink's source starts this way. */
    @Test
    void aConsumerMayGetItsStartFromAnAdminClient() {
        try (Admin admin = kafka.admin();
                var consumer = assigned("handed")) {
            var byName = Map.of("handed", new ListConsumerGroupOffsetsSpec().topicPartitions(List.of(ORDERS)));
            var offsets = Kafka.get(admin.listConsumerGroupOffsets(byName).partitionsToOffsetAndMetadata());
            consumer.seek(ORDERS, Objects.requireNonNull(offsets.get(ORDERS)).offset());
            readToTheEnd(consumer);

            consumer.commitSync();

            assertEquals(END, committed(consumer));
        }
    }

    @Test
    void operatorsCanResetTheOffset() {
        try (Admin admin = kafka.admin();
                Admin tool = Admin.create(kafka.config("client.id", "console"));
                GokafkaClient client = cluster.connect()) {
            alter(admin, "admin", OLD);
            alter(tool, "tool", 1);
            cluster.run("groups", "reset", "reset", "--topic", ORDERS.topic(), "--to-offset", "" + OLD);

            for (String group : List.of("admin", "tool", "reset")) {
                assertEquals(
                        List.of(group.equals("tool") ? 1 : OLD),
                        client.groups().offsets(group).values().stream()
                                .map(offset -> offset.offset())
                                .toList());
            }
        }
    }

    @Test
    void gokafkasOwnConsumerFollowsTheSameRule() {
        var partition = new io.gokafka.api.TopicPartition(ORDERS.topic(), 0);
        ConsumerConfig config = ConsumerConfig.defaults().withGroup("own").withAutoCommit(false);
        try (GokafkaClient client = cluster.connect();
                Consumer stale = client.consumer(config);
                Consumer restarted = client.consumer(config)) {
            RequestException rejected =
                    assertThrows(RequestException.class, () -> stale.commit(Map.of(partition, OLD)));
            assertTrue(rejected.failure().message().contains("restart the consumer"), rejected.getMessage());

            restarted.assign(List.of(partition));
            Await.until(
                    "the records arrive",
                    Kafka.TIMEOUT,
                    () -> !restarted.poll(POLL).isEmpty() && restarted.position(partition) == END);
            restarted.commit();

            assertEquals(
                    END,
                    Objects.requireNonNull(client.groups().offsets("own").get(partition))
                            .offset());
        }
    }

    private KafkaConsumer<String, String> assigned(String group, Object... more) {
        KafkaConsumer<String, String> consumer = kafka.consumer(Kafka.with(more, "group.id", group));
        consumer.assign(List.of(ORDERS));
        return consumer;
    }

    private static void readToTheEnd(KafkaConsumer<String, String> consumer) {
        Await.until(
                "the records arrive",
                Kafka.TIMEOUT,
                () -> !consumer.poll(POLL).isEmpty() && consumer.position(ORDERS) == END);
    }

    private static long committed(KafkaConsumer<String, String> consumer) {
        return Objects.requireNonNull(consumer.committed(Set.of(ORDERS)).get(ORDERS))
                .offset();
    }

    private static void commit(KafkaProducer<String, String> producer, ConsumerGroupMetadata group, long offset) {
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(offset)), group);
        producer.commitTransaction();
    }

    private static void alter(Admin admin, String group, long offset) {
        Kafka.get(admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                .all());
    }
}

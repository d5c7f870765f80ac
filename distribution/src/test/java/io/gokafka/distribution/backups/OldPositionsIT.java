package io.gokafka.distribution.backups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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
 * Positions from before a restore, held by consumers that are not group members. The backup has 10 records per topic and every group at 3, and the
 * topics then grow to 25. {@code orders} has had several elections, is replaced under a running consumer and gets new records. {@code idle} is
 * deleted and re-created first, and ends with the gap.
 */
@NullMarked
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class OldPositionsIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition IDLE = new TopicPartition("idle", 0);
    private static final long RESTORED = 3;
    private static final int BACKUP_END = 10;
    private static final int OLD_END = 25;
    private static final List<Long> NEW_OFFSETS = List.of(25L, 26L, 27L);
    private static final Duration POLL = Duration.ofMillis(50);

    private TestCluster cluster;
    private Kafka kafka;
    private KafkaConsumer<String, String> running;
    private int oldEpoch;

    @BeforeAll
    void restore(@TempDir Path folder) throws Exception {
        cluster = TestCluster.ofThree(
                folder,
                "object-store=" + Files.createDirectory(folder.resolve("store")).toUri());
        kafka = Kafka.of(cluster);
        for (TopicPartition each : List.of(ORDERS, IDLE)) {
            cluster.run("topics", "create", each.topic(), "--partitions", "1");
            kafka.fill(each.topic(), 0, BACKUP_END);
        }
        commit("replaying", ORDERS, new OffsetAndMetadata(RESTORED));
        commit("behind", IDLE, new OffsetAndMetadata(RESTORED));
        commit("caught-up", IDLE, new OffsetAndMetadata(BACKUP_END));
        cluster.run("backups", "create");

        for (int election = 0; election < 4; election++) {
            moveLeader();
        }
        kafka.fill(ORDERS.topic(), 0, OLD_END - BACKUP_END);
        kafka.fill(IDLE.topic(), 0, OLD_END - BACKUP_END);
        running = assigned("running", "auto.offset.reset", "latest");
        running.seek(ORDERS, OLD_END - 1);
        oldEpoch = read(running, 1).getFirst().leaderEpoch().orElseThrow();
        assertTrue(oldEpoch > 4, "epoch " + oldEpoch);

        cluster.run("topics", "delete", IDLE.topic());
        cluster.run("topics", "create", IDLE.topic(), "--partitions", "1");
        kafka.fill(IDLE.topic(), 0, 1);
        FutureTask<String> restore =
                new FutureTask<>(() -> cluster.run("backups", "restore", "1", "--topics", "orders,idle", "--replace"));
        Thread.startVirtualThread(restore);
        Await.until("the restore ends", Kafka.TIMEOUT, () -> {
            assertEquals(0, running.poll(POLL).count());
            running.commitAsync();
            return restore.isDone();
        });
        assertFalse(restore.get().contains("reuse offsets"), restore.get());
        kafka.fill(ORDERS.topic(), 0, NEW_OFFSETS.size());
    }

    @AfterAll
    void stop() {
        running.close();
        cluster.close();
    }

    /** It has committed its old leader epoch all through the restore, which makes it ignore lower ones. */
    @Test
    void aRunningConsumerReadsEveryNewRecordAndCommits() {
        assertEquals(NEW_OFFSETS, readNewOffsets(running));
        running.commitSync();
        assertEquals(running.position(ORDERS), committed(running).offset());
    }

    @Test
    void aCheckpointWithTheOldEpochResumesAtTheNewRecords() {
        try (var consumer = assigned("checkpoint", "auto.offset.reset", "latest")) {
            consumer.seek(ORDERS, new OffsetAndMetadata(OLD_END, Optional.of(oldEpoch), ""));
            assertEquals(NEW_OFFSETS, readNewOffsets(consumer));
        }
    }

    @Test
    void anEpochFromTheFutureEndsWhereTheBackupEnds() {
        try (GokafkaClient client = cluster.connect()) {
            assertEquals(
                    BACKUP_END,
                    client.ask(new EndOfTerm(ORDERS.topic(), 0, Fetch.ANY_TERM, oldEpoch))
                            .endOffset());
        }
    }

    @Test
    void aConsumerRestartsFromAnOffsetCommittedWithTheOldEpoch() {
        commit("restarted", ORDERS, new OffsetAndMetadata(OLD_END, Optional.of(oldEpoch), ""));
        try (var consumer = assigned("restarted", "auto.offset.reset", "none")) {
            assertEquals(Optional.empty(), committed(consumer).leaderEpoch());
            assertEquals(NEW_OFFSETS, readNewOffsets(consumer));
        }
    }

    @Test
    void anOldPositionCommitsAndAResetBringsBackTheBackupsOffset() {
        try (var consumer = assigned("replaying");
                var producer = kafka.producer("transactional.id", "replaying")) {
            assertEquals(RESTORED, committed(consumer).offset());
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(OLD_END)), consumer.groupMetadata());
            producer.commitTransaction();
            assertEquals(OLD_END, committed(consumer).offset());

            String preview = cluster.attempt("groups", "reset", "replaying", "--to-backup", "1", "--dry-run")
                    .toString();
            assertTrue(preview.contains("would reread 7 records"), preview);
            cluster.run("groups", "reset", "replaying", "--to-backup", "1");
            assertEquals(RESTORED, read(consumer, 1).getFirst().offset());
        }
    }

    @Test
    void lagDoesNotCountTheGap() {
        Map.of("behind", BACKUP_END - RESTORED, "caught-up", 0L).forEach((group, lag) -> {
            String described = cluster.run("groups", "describe", group);
            assertTrue(described.matches("(?s).*idle +0 +\\d+ +" + OLD_END + " +" + lag + " .*"), described);
            String metric = "kafka_consumergroup_lag{consumergroup=\"" + group + "\",partition=\"0\",topic=\"idle\"} "
                    + lag + "\n";
            Await.until(metric, Kafka.TIMEOUT, () -> metrics().contains(metric));
        });
    }

    @Test
    void aFetchAtATrailingGapWaitsForRecords() {
        Duration maxWait = Duration.ofMillis(300);
        Fetch.Partition gap = new Fetch.Partition(IDLE.topic(), 0, BACKUP_END, 1 << 20);
        try (GokafkaClient client = cluster.connect()) {
            client.topics().offset(new io.gokafka.api.TopicPartition(IDLE.topic(), 0), new ListOffsets.Query.Latest());
            long start = System.nanoTime();
            client.ask(new Fetch(List.of(gap), 1, 1 << 20, maxWait, false)).close();
            assertTrue(System.nanoTime() - start >= maxWait.toNanos());
        }
    }

    private String metrics() {
        try (InputStream page = URI.create("http://" + cluster.node(0).http() + "/metrics?cluster=true")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void moveLeader() {
        try (GokafkaClient client = cluster.connect()) {
            BrokerNode leader = cluster.leader(ORDERS.topic(), 0);
            List<BrokerId> replicas = cluster.nodes().stream()
                    .sorted(Comparator.comparing(leader::equals))
                    .map(node -> new BrokerId(node.id()))
                    .toList();
            client.ask(new ReassignPartition(ORDERS.topic(), 0, Optional.of(replicas)));
            client.ask(new ElectLeader(ORDERS.topic(), 0));
        }
    }

    private KafkaConsumer<String, String> assigned(String group, Object... more) {
        KafkaConsumer<String, String> consumer = kafka.consumer(Kafka.with(more, "group.id", group));
        consumer.assign(List.of(ORDERS));
        return consumer;
    }

    private static List<ConsumerRecord<String, String>> read(KafkaConsumer<String, String> consumer, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Await.until(() -> count + " records arrive: " + records, Kafka.TIMEOUT, () -> {
            consumer.poll(POLL).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    private static List<Long> readNewOffsets(KafkaConsumer<String, String> consumer) {
        return read(consumer, NEW_OFFSETS.size()).stream()
                .map(ConsumerRecord::offset)
                .toList();
    }

    private static OffsetAndMetadata committed(KafkaConsumer<String, String> consumer) {
        return Objects.requireNonNull(consumer.committed(Set.of(ORDERS)).get(ORDERS));
    }

    private void commit(String group, TopicPartition partition, OffsetAndMetadata offset) {
        try (Admin admin = kafka.admin()) {
            Kafka.get(admin.alterConsumerGroupOffsets(group, Map.of(partition, offset))
                    .all());
        }
    }
}

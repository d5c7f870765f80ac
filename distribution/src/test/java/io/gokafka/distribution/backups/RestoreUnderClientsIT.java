package io.gokafka.distribution.backups;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A deleted topic is created again, and is then restored while its consumers and workers keep running. */
@NullMarked
@Tag("ci")
@Execution(ExecutionMode.CONCURRENT)
final class RestoreUnderClientsIT {
    private static final Duration POLL = Duration.ofMillis(50);

    private final Map<String, Supplier<ConsumerRecords<String, String>>> polls = new TreeMap<>();
    private final Map<String, Set<String>> seen = new TreeMap<>();

    private void poll() {
        polls.forEach((name, poll) -> poll.get()
                .forEach(record ->
                        seen.computeIfAbsent(name, _ -> new TreeSet<>()).add(record.value())));
    }

    private void awaitSeen(List<String> values, String... except) {
        Await.until(() -> "each group reads " + values + ": " + seen, Kafka.TIMEOUT, () -> {
            poll();
            return polls.keySet().stream()
                    .filter(name -> !List.of(except).contains(name))
                    .allMatch(name -> seen.getOrDefault(name, Set.of()).containsAll(values));
        });
    }

    private static List<String> write(Kafka kafka, String topic, String label, int count) {
        List<String> values =
                IntStream.range(0, count).mapToObj(number -> label + number).toList();
        try (KafkaProducer<String, String> producer = kafka.producer()) {
            values.forEach(value -> Kafka.get(producer.send(new ProducerRecord<>(topic, 0, null, value))));
        }
        return values;
    }

    @Test
    void runningGroupsGoOnFromTheBackupsPositions(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(
                folder,
                "object-store=" + Files.createDirectory(folder.resolve("store")).toUri(),
                "group-heartbeat-interval=500ms",
                "group-share-heartbeat-interval=500ms")) {
            cluster.add();
            cluster.startAll();
            Kafka kafka = Kafka.of(cluster);
            String topic = "orders";
            cluster.run("topics", "create", topic, "--partitions", "1");
            var _ = write(kafka, topic, "done", 3);
            try (Admin admin = kafka.admin()) {
                TopicPartition first = new TopicPartition(topic, 0);
                for (String group : List.of("classic", "consumer", "listening")) {
                    Kafka.get(admin.alterConsumerGroupOffsets(group, Map.of(first, new OffsetAndMetadata(3)))
                            .all());
                }
                Kafka.get(
                        admin.alterShareGroupOffsets("queue", Map.of(first, 3L)).all());
            }
            List<String> unread = write(kafka, topic, "unread", 20);
            cluster.run("backups", "create");
            cluster.run("topics", "delete", topic);
            cluster.run("topics", "create", topic, "--partitions", "1");
            restoreUnderClients(kafka, topic, unread);
        }
    }

    private void restoreUnderClients(Kafka kafka, String topic, List<String> unread) throws Exception {
        try (KafkaConsumer<String, String> classic = consumer(kafka, "classic");
                KafkaConsumer<String, String> consumer = consumer(kafka, "consumer");
                KafkaConsumer<String, String> listening =
                        kafka.consumer("group.id", "listening", "group.protocol", "consumer");
                KafkaConsumer<String, String> late = kafka.consumer("group.id", "late", "enable.auto.commit", true);
                KafkaConsumer<String, String> assigned =
                        kafka.consumer("group.id", "assigned", "enable.auto.commit", true);
                KafkaShareConsumer<String, String> worker = new KafkaShareConsumer<>(
                        kafka.config("group.id", "queue"), new StringDeserializer(), new StringDeserializer())) {
            classic.subscribe(List.of(topic));
            consumer.subscribe(List.of(topic));
            listening.subscribe(List.of(topic), commitOnRevocation(listening));
            polls.put("listening", () -> listening.poll(POLL));
            late.subscribe(List.of(topic));
            polls.put("late", () -> late.poll(POLL));
            worker.subscribe(List.of(topic));
            assigned.assign(List.of(new TopicPartition(topic, 0)));
            polls.put("assigned", () -> assigned.poll(POLL));
            polls.put("classic", () -> classic.poll(POLL));
            polls.put("consumer", () -> consumer.poll(POLL));
            awaitSeen(write(kafka, topic, "meanwhile", 10));
            polls.put("queue", () -> worker.poll(POLL));
            Await.until("the worker works", Kafka.TIMEOUT, () -> {
                var _ = write(kafka, topic, "job", 1);
                poll();
                return seen.containsKey("queue");
            });

            FutureTask<String> restore = new FutureTask<>(
                    () -> kafka.cluster().run("backups", "restore", "1", "--topics", topic, "--replace"));
            Thread.startVirtualThread(restore);
            Await.until("the restore ends", Kafka.TIMEOUT, () -> {
                poll();
                return restore.isDone();
            });

            assertTrue(
                    restore.get().contains("reread later records: classic in orders, consumer in orders"),
                    restore.get());
            awaitSeen(unread, "late", "assigned");
            awaitSeen(write(kafka, topic, "after", 3));
            assertFalse(seen.getOrDefault("late", Set.of()).contains("unread19"));
            assigned.commitSync();
            seen.forEach((group, values) -> assertFalse(values.contains("done2"), group));
        }
    }

    /** The usual listener, which also runs when the consumer has lost its partitions. */
    private static ConsumerRebalanceListener commitOnRevocation(KafkaConsumer<String, String> consumer) {
        return new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                try {
                    consumer.commitSync();
                } catch (CommitFailedException _) {
                    // The restore has removed the member.
                }
            }
        };
    }

    private static KafkaConsumer<String, String> consumer(Kafka kafka, String protocol) {
        return kafka.consumer(
                "group.id",
                protocol,
                "group.protocol",
                protocol,
                "enable.auto.commit",
                true,
                "auto.commit.interval.ms",
                500);
    }
}

package io.gokafka.distribution.schedules;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ListSchedules;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Bank;
import io.gokafka.distribution.fixture.Child;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.kit.schedule.ScheduleHistory;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.NullMarked;

/** Schedules, moves and cancels mails by Kafka's Java producer and by kcat, and knows which mails must arrive. For one thread at a time. */
@NullMarked
final class ScheduledMails {
    static final String TOPIC = "mails.later";
    static final String TARGET = "mails";
    static final int PARTITIONS = 3;

    enum Client {
        JAVA,
        KCAT
    }

    private record Acknowledged(ScheduleHistory.Change change, long at) {}

    /** The value of each key's latest schedule. A value is the key, an at sign and the due time. */
    private final Map<String, String> latest = new HashMap<>();

    private final List<Acknowledged> changes = new ArrayList<>();

    private int keyCount;
    private int replacedInTime;

    static void createTopics(TestCluster cluster) {
        try (GokafkaClient client = cluster.connect()) {
            int replicas = cluster.nodes().size();
            var _ = client.topics().create(TARGET, PARTITIONS, replicas, Map.of());
            var _ = client.topics()
                    .create(
                            TOPIC,
                            PARTITIONS,
                            replicas,
                            Map.of(
                                    "cleanup.policy",
                                    "compact",
                                    "schedule.target",
                                    TARGET,
                                    "segment.ms",
                                    "2000",
                                    "min.cleanable.dirty.ratio",
                                    "0.1",
                                    "delete.retention.ms",
                                    "1000"));
        }
    }

    /** The due time of a mail, in milliseconds since 1970. */
    static long dueOf(String value) {
        return Long.parseLong(value.substring(value.indexOf('@') + 1));
    }

    static List<String> delivered(Kafka kafka) {
        return Bank.readCommitted(kafka, TARGET).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    /** The state of each partition, with its earliest waiting record. */
    static List<ListSchedules.Result> states(TestCluster cluster) {
        try (GokafkaClient client = cluster.connect()) {
            return IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> client.ask(new ListSchedules(TOPIC, partition, 0, 0, 1, Optional.empty())))
                    .toList();
        }
    }

    /** Waits until each partition holds back a record that has been due for two seconds, and gives a cause with some words. */
    static void awaitHeldBack(TestCluster cluster, String words) {
        Await.until(
                () -> "due records wait: " + states(cluster),
                Kafka.TIMEOUT,
                () -> states(cluster).stream()
                        .allMatch(state -> state.problem().contains(words)
                                && state.schedules().getFirst().deliverAt() < System.currentTimeMillis() - 2000));
    }

    static void awaitNoneWaiting(TestCluster cluster) {
        Await.until(
                () -> "no record waits: " + states(cluster),
                Kafka.TIMEOUT.multipliedBy(2),
                () -> states(cluster).stream().allMatch(state -> state.waiting() == 0));
    }

    List<String> newKeys(int count) {
        keyCount += count;
        return IntStream.range(keyCount - count, keyCount)
                .mapToObj(i -> "order-" + i)
                .toList();
    }

    /** Java spreads the due times from {@code ahead} to twice as far. kcat gives all records the same header. */
    void schedule(Kafka kafka, Client client, List<String> keys, Duration ahead) {
        long first = System.currentTimeMillis() + ahead.toMillis();
        long spread = client == Client.JAVA ? ahead.toMillis() : 0;
        Map<String, String> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, key + "@" + (first + spread * values.size() / keys.size())));
        write(kafka, client, keys, values);
    }

    void cancel(Kafka kafka, Client client, List<String> keys) {
        write(kafka, client, keys, Map.of());
    }

    private void write(Kafka kafka, Client client, List<String> keys, Map<String, String> values) {
        switch (client) {
            case JAVA -> byJava(kafka, keys, values);
            case KCAT -> byKcat(kafka, keys, values);
        }
        long acknowledged = System.currentTimeMillis();
        for (String key : keys) {
            String replaced = latest.remove(key);
            if (replaced != null && acknowledged < dueOf(replaced)) {
                replacedInTime++;
            }
            String value = values.getOrDefault(key, "cancellation");
            if (!value.equals(replaced)) { // a move can hit the same millisecond
                OptionalLong due = values.containsKey(key) ? OptionalLong.of(dueOf(value)) : OptionalLong.empty();
                changes.add(new Acknowledged(new ScheduleHistory.Change(key, value, due), acknowledged));
            }
        }
        latest.putAll(values);
    }

    private static void byJava(Kafka kafka, List<String> keys, Map<String, String> values) {
        try (KafkaProducer<String, String> producer = kafka.producer()) {
            List<Future<?>> answers = new ArrayList<>();
            for (String key : keys) {
                ProducerRecord<String, String> record = new ProducerRecord<>(TOPIC, key, values.get(key));
                if (record.value() != null) {
                    record.headers()
                            .add(
                                    "deliver-at",
                                    Long.toString(dueOf(record.value())).getBytes(StandardCharsets.UTF_8));
                }
                answers.add(producer.send(record));
            }
            answers.forEach(Kafka::get);
        }
    }

    /** Without idempotence, a retry could schedule a delivered key again. */
    private static void byKcat(Kafka kafka, List<String> keys, Map<String, String> values) {
        List<String> command =
                new ArrayList<>(List.of("kcat", "-b", kafka.bootstrap(), "-P", "-t", TOPIC, "-K:", "-Z", "-E"));
        command.addAll(List.of("-X", "partitioner=murmur2_random", "-X", "enable.idempotence=true"));
        values.values().stream()
                .findFirst()
                .ifPresent(value -> command.addAll(List.of("-H", "deliver-at=" + Instant.ofEpochMilli(dueOf(value)))));
        String lines = keys.stream()
                .map(key -> key + ":" + values.getOrDefault(key, "") + "\n")
                .collect(Collectors.joining());
        Child.Result result = assertDoesNotThrow(() -> Child.run(lines, Map.of(), command));
        assertEquals(0, result.exit(), result::output);
    }

    Set<String> expected() {
        return Set.copyOf(latest.values());
    }

    int keyCount() {
        return keyCount;
    }

    /** How many moves and cancellations were acknowledged before the due time. */
    int replacedInTime() {
        return replacedInTime;
    }

    /** Takes each mail as punctual: {@link MailReaders} sees the times of arrival. */
    void assertEachOnce(Collection<String> delivered) {
        ScheduleHistory history = new ScheduleHistory();
        changes.forEach(each -> history.answered(each.change, ScheduleHistory.Answer.ACKNOWLEDGED, each.at));
        delivered.forEach(value -> history.delivered(value, dueOf(value)));
        assertNone("missing", history.missing(Long.MAX_VALUE).stream().map(ScheduleHistory.Change::value));
        assertNone("wrong", history.violations(0).stream());
    }

    static void assertNone(String fault, Stream<String> mails) {
        List<String> all = mails.toList();
        assertTrue(all.isEmpty(), () -> all.size() + " mails are " + fault + ", such as " + all.getFirst());
    }
}

package io.gokafka.distribution.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.cli.InProcessCommand;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.distribution.fixture.Web;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The guards against slips and the daily jobs, on real brokers. */
@ExtendWith(KafkaCluster.class)
@Tag("ci")
public final class DailyWorkIT {
    private static final long DAY = 86_400_000;

    private final Kafka kafka;
    private final Map<String, String> environment;
    private final long now = System.currentTimeMillis();

    DailyWorkIT(Kafka kafka) {
        this.kafka = kafka;
        environment = Map.of("GOKAFKA_BOOTSTRAP_SERVER", kafka.cluster().bootstrap());
    }

    @Test
    void aProtectedTopicKeepsItsRecordsOnEveryTransport() throws Exception {
        String free = kafka.topic(1);
        String topic = kafka.topic(1, Map.of("deletion.protection", "true"));
        kafka.fill(topic, 0, 3);
        try (GokafkaClient client = kafka.cluster().connect()) {
            client.ask(new AlterTopicConfig(topic, List.of(), true, false));
        }
        try (Admin admin = kafka.admin()) {
            assertInstanceOf(
                    TopicDeletionDisabledException.class,
                    assertThrows(
                                    ExecutionException.class,
                                    admin.deleteTopics(List.of(topic)).all()::get)
                            .getCause());
            assertInstanceOf(
                    TopicDeletionDisabledException.class,
                    assertThrows(
                                    ExecutionException.class,
                                    admin.deleteRecords(Map.of(
                                                    new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
                                            .all()::get)
                            .getCause());
        }
        assertEquals(
                409,
                new Web(kafka.cluster().node(1))
                        .api("DELETE", "topics/" + topic, "")
                        .statusCode());
        assertHas("deletion.protection=false", refused("topics", "delete", topic));
        assertHas("is protected", refused("topics", "delete", free, topic));
        assertHas("is protected", refused("topics", "empty", topic));
        assertEquals(3, Reading.all(kafka, topic, 0).size());

        run("topics", "alter", topic, "--config", "deletion.protection=false");
        run("topics", "delete", free, topic);
    }

    @Test
    void aPersonIsAskedBeforeRecordsAreDeletedAndAScriptIsNot() {
        String topic = kafka.topic(2);
        write(topic, 0, -3 * DAY, -2 * DAY, 0);
        write(topic, 1, -2 * DAY, 0);
        String[] shorten = {"topics", "alter", topic, "--config", "retention.ms=1d"};
        assertHas("minutes or months", refused("topics", "alter", topic, "--config", "retention.ms=6M"));
        assertHas("minutes or months", refused("topics", "create", topic + "x", "--config", "retention.ms=6M"));
        assertHas("minutes or months", refused("brokers", "alter", "--config", "log.retention.ms=6M", "--dry-run"));
        assertHas(
                "would delete up to 5 records",
                run("topics", "alter", topic, "--config", "cleanup.policy=compact", "--dry-run"));
        assertHas(
                "would delete about 5 records",
                run("topics", "alter", topic, "--config", "retention.bytes=0", "--dry-run"));

        Image.Result declined = InProcessCommand.typing("\n", environment, shorten);
        assertEquals(1, declined.exit());
        assertHas(
                "at " + kafka.cluster().bootstrap() + ", this will permanently delete about 3 records", declined.err());
        assertHas(
                "with 5 records",
                InProcessCommand.typing("", environment, "topics", "delete", topic)
                        .err());
        assertHas("retention.ms: 7 days (inherited) -> 1 day", run(shorten));
        assertEquals(
                0,
                InProcessCommand.typing("y\n", environment, "topics", "empty", topic)
                        .exit());
        assertEquals("", run("consume", topic));
    }

    @Test
    void aUserIsToldThatAQueueExtendsRetentionAndWhatEndingThatDeletes() {
        String topic = kafka.topic(1, Map.of("retention.ms", "86400000"));
        assertHas(
                "gokafka topics alter " + topic + " --config queue.retention.ms=0",
                InProcessCommand.typing("", environment, "queues", "create", topic)
                        .err());
        write(topic, 0, -3 * DAY, -2 * DAY, 0);
        assertHas(
                "would delete about 2 records",
                run("topics", "alter", topic, "--config", "queue.retention.ms=0", "--dry-run"));
    }

    @Test
    void emptyingADelayedTopicDeletesTheWaitingRecordsToo() {
        String topic = kafka.topic(1, Map.of("delivery.delay.ms", "1h", "message.timestamp.type", "LogAppendTime"));
        kafka.fill(topic, 0, 5);
        assertHas(
                "an unknown number of records",
                InProcessCommand.typing("y\n", environment, "topics", "empty", topic)
                        .err());
        try (GokafkaClient client = kafka.cluster().connect()) {
            assertEquals(
                    5,
                    client.ask(new ListOffsets(topic, 0, new ListOffsets.Query.Earliest()))
                            .offset());
        }
    }

    @Test
    void theLastRecordsAndThoseBetweenTwoTimesAreFound() {
        String topic = kafka.topic(3);
        write(topic, 0, LongStream.range(-300, -100).toArray());
        write(topic, 1, -500, -50, -450, -10);
        write(topic, 2, -20);
        try (var producer = kafka.producer("transactional.id", topic)) {
            producer.initTransactions();
            producer.beginTransaction();
            Kafka.get(producer.send(new ProducerRecord<>(topic, 2, now, "k", "aborted")));
            producer.abortTransaction();
        }

        assertEquals("-101\n-50\n-20\n-10\n", run("consume", topic, "--last", "4"));
        assertEquals("-450\n-10\n", run("consume", topic, "1", "--last", "2"));
        assertEquals("-299\n", run("consume", topic, "--last", "5", "--search", "-299"));
        assertEquals(205, run("consume", topic, "--last", "1000").lines().count());
        assertEquals("-20\naborted\n", run("consume", topic, "2", "--isolation", "read_uncommitted"));
        assertEquals(
                List.of("-300", "-450"),
                run("consume", topic, "--from", asInConsole(-450), "--until", asInConsole(-299))
                        .lines()
                        .sorted()
                        .toList());
    }

    @Test
    void aPartitionWithoutACommitCountsInTheLagAndInEachReset(@TempDir Path folder) throws Exception {
        String topic = kafka.topic(2);
        String group = Kafka.name("billing");
        kafka.fill(topic, 0, 10);
        kafka.fill(topic, 1, 500);
        try (var consumer =
                kafka.consumer("group.id", group, "group.protocol", "consumer", "enable.auto.commit", false)) {
            consumer.subscribe(List.of(topic));
            Await.until("the consumer has both partitions", Kafka.TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.assignment().size() == 2;
            });
            consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(10)));
        }
        assertHas(group + " consumer empty 0 500", run("groups", "list").replaceAll(" +", " "));
        Web web = new Web(kafka.cluster().node(0));
        Await.until(
                "the console has the lag",
                Kafka.TIMEOUT,
                () -> web.api("GET", "groups?search=" + group, "").body().contains("\"lag\":500"));
        assertHas(
                "nothing was changed: the group would reread 0 records and skip 500",
                InProcessCommand.run(
                                environment,
                                "groups",
                                "--reset-offsets",
                                "--group",
                                group,
                                "--all-topics",
                                "--to-latest")
                        .err());

        String shifted = run("groups", "reset", group, "--all-topics", "--shift-by", "7", "--export", "--dry-run");
        assertEquals(topic + ",0,10\n" + topic + ",1,7\n", shifted);
        run("groups", "reset", group, "--all-topics", "--shift-by", "7");
        assertEquals(
                shifted,
                run("groups", "reset", group + "2", "--create", "--from-group", group, "--export", "--dry-run"));
        run("groups", "reset", group, "--all-topics", "--to", "beginning");
        Path file = Files.writeString(folder.resolve("offsets.csv"), shifted.replace(",7", ",501"));
        assertHas("out of range", refused("groups", "reset", group, "--from-file", file.toString()));
        assertHas(topic + " 0 0 10 10 ", run("groups", "describe", group).replaceAll(" +", " "));
        run(
                "groups",
                "reset",
                group,
                "--from-file",
                Files.writeString(file, shifted).toString());
        assertHas(topic + " 1 7 500 493 ", run("groups", "describe", group).replaceAll(" +", " "));
    }

    private String asInConsole(long fromNow) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS")
                .format(Instant.ofEpochMilli(now + fromNow).atZone(ZoneId.systemDefault()));
    }

    /** Each record has its distance from now, in milliseconds, as its value. */
    private void write(String topic, int partition, long... fromNow) {
        try (var producer = kafka.producer()) {
            LongStream.of(fromNow)
                    .mapToObj(each ->
                            producer.send(new ProducerRecord<>(topic, partition, now + each, "k", Long.toString(each))))
                    .toList()
                    .forEach(Kafka::get);
        }
    }

    private String run(String... args) {
        Image.Result result = InProcessCommand.run(environment, args);
        assertEquals(0, result.exit(), result::toString);
        return result.out();
    }

    private String refused(String... args) {
        Image.Result result = InProcessCommand.run(environment, args);
        assertEquals(1, result.exit(), result::toString);
        return result.err();
    }

    public static void assertHas(String part, String text) {
        assertTrue(text.contains(part), () -> "'" + part + "' is not in: " + text);
    }
}

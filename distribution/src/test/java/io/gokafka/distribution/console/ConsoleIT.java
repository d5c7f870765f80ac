package io.gokafka.distribution.console;

import static io.gokafka.distribution.console.Browser.browse;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import io.gokafka.distribution.fixture.Child;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.distribution.fixture.SecureCluster;
import io.gokafka.distribution.fixture.Web;
import io.gokafka.distribution.share.BlockingKeyIT;
import io.gokafka.kit.process.Image;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The console in Chromium; {@code console.js} has the steps. With {@code -Dgokafka.screenshots=FOLDER} it keeps pictures of all pages. */
@ExtendWith({KafkaCluster.class, SecureCluster.Shared.class})
@Tag("ci")
@Tag("repeated")
class ConsoleIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>/ü";

    private static final String LAUNCHER = Image.home().resolve("bin/gokafka").toString();

    @BeforeEach
    void thereIsABrowser() {
        Browser.require();
    }

    @Test
    @Tag("long")
    void recordIsFoundGroupIsResetAndTopicIsMadeByKeyboard(Kafka kafka) throws Exception {
        String topic = kafka.topic(3);
        long first = System.currentTimeMillis() - 1_000_000; // a time for each, so that one record is the newest
        try (var producer = kafka.producer("batch.size", 1 << 18, "linger.ms", 20)) {
            for (int i = 0; i < 1_000_000; i++) {
                String item = i == 987_654 ? "needle " + MARKUP : "hay";
                var _ = producer.send(new ProducerRecord<>(
                        topic,
                        i % 3,
                        first + i,
                        "order-" + i,
                        "{\"id\":9007199254740993,\"item\":\"" + item + "\",\"paid\":true}"));
            }
        }
        String group = Kafka.name(MARKUP);
        TopicPartition partition = new TopicPartition(topic, 0);
        String address = kafka.cluster().node(0).console();
        try (Admin admin = kafka.admin()) {
            Kafka.get(admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(1234)))
                    .all());
            for (String scenario : List.of("search", "reset", "topic", "brokers")) {
                browse(address, scenario, topic, group);
            }
            assertEquals(
                    0,
                    Kafka.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                            .get(partition)
                            .offset());
            assertEquals(List.of("it's live"), Reading.values(Reading.all(kafka, topic + "-new", 1)));
            browse(address, "remove", topic);
        }
    }

    @Test
    void aChangeThatDeletesRecordsNamesTheClusterAndAsks(Kafka kafka) throws Exception {
        String topic = kafka.topic(1, Map.of("deletion.protection", "true"));
        try (var producer = kafka.producer()) {
            for (int i = 0; i < 3; i++) {
                Kafka.get(producer.send(new ProducerRecord<>(
                        topic,
                        0,
                        System.currentTimeMillis() - 86_400_000,
                        "k",
                        "{\"name\":\"Zo\\u00eb\",\"city\":\"Z\\u00fcrich\"}")));
            }
        }
        Web web = new Web(kafka.cluster().node(0));
        web.json(
                "PUT",
                "groups/" + topic + "/offsets",
                "{'offsets':[{'topic':'" + topic + "','partition':0,'offset':0}]}");
        web.json("PATCH", "cluster", "{'settings':{'cluster.name':'Shop production'}}");
        try {
            browse(web.node().console(), "guards", topic);
        } finally {
            web.json("PATCH", "cluster", "{'settings':{'cluster.name':null}}");
        }
    }

    @Test
    @Tag("long")
    void scheduledRecordsAreListedByTimeAndCancelled(Kafka kafka) throws Exception {
        String topic = kafka.topic(3, Map.of("cleanup.policy", "compact", "schedule.target", Kafka.name("missing")));
        Instant first = Instant.now().minusSeconds(120);
        try (var producer = kafka.producer()) {
            for (int i = 51; i >= 0; i--) {
                var record = new ProducerRecord<>(topic, i == 0 ? MARKUP : "order-" + i, "remind");
                record.headers()
                        .add(
                                "deliver-at",
                                first.plusSeconds(3600L * i).toString().getBytes(StandardCharsets.UTF_8));
                var _ = producer.send(record);
            }
        }

        Web web = new Web(kafka.cluster().node(0));
        try {
            browse(web.node().console(), "schedules", topic, MARKUP);
        } finally {
            web.json("DELETE", "topics/" + topic, ""); // other tests would see the warning about the target
        }
    }

    @Test
    @Tag("long")
    void anOrderedQueueShowsItsBlockingKeyAndWarns(Kafka kafka) throws Exception {
        String queue = kafka.topic(1);
        String bootstrap = kafka.cluster().bootstrap();
        String address = kafka.cluster().node(0).console();
        Image.Result created = Image.built().run("queues", "create", queue, "-b", bootstrap);
        assertEquals(0, created.exit(), created.err());
        browse(address, "setOrder", queue);
        try (GokafkaClient client = GokafkaClient.connect(ClientConfig.of(bootstrap))) {
            BlockingKeyIT.holdFirstOfThree(client, queue, MARKUP);
            browse(address, "orderedQueue", queue, MARKUP);
        }
    }

    @Test
    @Tag("long")
    void aChosenDeadLetterIsSentBack(Kafka kafka) throws Exception {
        String queue = kafka.topic(1);
        for (List<String> command : List.of(
                List.of("queues", "create", queue),
                List.of("produce", "--topic", queue, "first"),
                List.of("produce", "--topic", queue, MARKUP),
                List.of("consume", "--topic", queue, "--queue", queue, "--ack", "reject", "--max-messages", "2"))) {
            Image.Result result = Image.built()
                    .run(Stream.concat(
                                    command.stream(),
                                    Stream.of("-b", kafka.cluster().bootstrap()))
                            .toArray(String[]::new));
            assertEquals(0, result.exit(), result.err());
        }
        browse(kafka.cluster().node(0).console(), "queue", queue);
        assertEquals(List.of("first", MARKUP, MARKUP), Reading.values(Reading.all(kafka, queue, 0)));
    }

    @Test
    @Tag("long")
    void tieredRecordsAreCountedAndFound(@TempDir Path folder) throws Exception {
        String store = Files.createDirectory(folder.resolve("store")).toUri().toString();
        try (TestCluster cluster =
                TestCluster.ofThree(folder, Timing.RELAXED, "object-store=" + store, "retention-check-interval=1s")) {
            Kafka kafka = Kafka.of(cluster);
            String topic = kafka.topic(1, Map.of("remote.storage.enable", "true", "local.retention.bytes", "0"));
            try (var producer = kafka.producer()) {
                for (int i = 0; i < 1_234; i++) {
                    var _ = producer.send(new ProducerRecord<>(topic, "order-" + i, i == 7 ? "needle" : "hay"));
                }
            }
            browse(cluster.node(0).console(), "tiering", topic);
        }
    }

    @Test
    void listShowsItsNewRowsWhenOtherRowsGo(Kafka kafka) throws Exception {
        String first = Kafka.name("first");
        String second = Kafka.name("second");
        BrokerNode node = kafka.cluster().node(0);
        Web web = new Web(node);
        for (String topic : List.of("a" + first, "b" + first, "c" + first + second, "d" + second)) {
            web.json("POST", "topics", "{'name':'" + topic + "','partitions':1}");
        }
        browse(node.console(), "rows", first, second);
    }

    @Test
    @Tag("long")
    void recordThatBlocksAGroupIsDecodedSkippedAndWrittenAgain(Kafka kafka, @TempDir Path folder) throws Exception {
        String topic = kafka.topic(1);
        String group = Kafka.name(MARKUP);
        BrokerNode node = kafka.cluster().node(0);
        Web web = new Web(node);
        int id = register(node, topic, "", folder);
        register(node, topic, ",{'name':'note','type':'string','default':'" + MARKUP + "'}", folder);
        String records = "topics/" + topic + "/records";
        for (int i = 0; i < 5; i++) {
            String order = "{\\'id\\':" + (9007199254740992L + i) + ",\\'item\\':\\'"
                    + (i % 4 == 0 ? "tea" : "poison " + i + " " + MARKUP) + "\\'}";
            String misfit = Base64.getEncoder().encodeToString(WireFormat.frame(id, new byte[] {2, 100}));
            web.json(
                    "POST",
                    records,
                    i == 3
                            ? "{'valueBase64':'" + misfit + "'}"
                            : "{'valueSchemaId':" + id + ",'value':'" + order + "'}");
        }
        TopicPartition partition = new TopicPartition(topic, 0);
        String address = node.console();
        try (Admin admin = kafka.admin();
                var producer = kafka.producer("transactional.id", topic, "transaction.timeout.ms", 600_000)) {
            Kafka.get(admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(1)))
                    .all());
            browse(address, "blocked", topic, group);
            assertEquals(
                    3,
                    Kafka.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                            .get(partition)
                            .offset());
            browse(address, "decoded", topic, LAUNCHER);
            producer.initTransactions();
            producer.beginTransaction();
            Kafka.get(producer.send(new ProducerRecord<>(topic, "open")));
            browse(address, "limits", topic);
        }
    }

    @Test
    @Tag("long")
    void countsAreDecodedAbortedRecordsAreMarkedAndTheTopicIsEmptied(Kafka kafka) throws Exception {
        String topic = kafka.topic(1);
        try (var producer = new KafkaProducer<>(
                kafka.config("transactional.id", topic), new IntegerSerializer(), new LongSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            Kafka.get(producer.send(new ProducerRecord<>(topic, 1001, 666L)));
            producer.abortTransaction();
            producer.beginTransaction();
            Kafka.get(producer.send(new ProducerRecord<>(topic, 1002, 42L)));
            Kafka.get(producer.send(new ProducerRecord<>(topic, 1003, 1_700_000_000_000L)));
            producer.commitTransaction();
        }
        browse(kafka.cluster().node(0).console(), "formats", topic, LAUNCHER);
    }

    @Test
    @Tag("long")
    void schemaIsRegisteredAfterItsCheck(Kafka kafka) throws Exception {
        browse(kafka.cluster().node(0).console(), "register", Kafka.name("subject"));
    }

    /** Registers an Avro record with some more fields, and returns its id. Single quotes stand for double ones. */
    private static int register(BrokerNode node, String topic, String fields, Path folder) throws Exception {
        String schema =
                "{'type':'record','name':'Order','fields':[{'name':'id','type':'long'},{'name':'item','type':'string'}"
                        + fields + "]}";
        Path file = Files.writeString(folder.resolve("order.avsc"), schema.replace('\'', '"'));
        Child.Result result = Child.run(
                "",
                Map.of(),
                List.of(
                        LAUNCHER,
                        "schemas",
                        "register",
                        topic + "-value",
                        file.toString(),
                        "--bootstrap-server",
                        node.grpc(),
                        "--output",
                        "json"));
        assertEquals(0, result.exit(), result.output());
        return JSONObjectUtils.getInt(JSONObjectUtils.parse(result.output()), "id");
    }

    @Test
    void administratorLogsInAndGivesAUserATopic(SecureCluster cluster) throws Exception {
        browse(
                cluster.brokers.node(0).console(),
                "access",
                cluster.admin().topic(1),
                Files.readString(cluster.folder.resolve("admin.password")).strip());
    }
}

package io.gokafka.distribution.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The console in Chromium; {@code console.js} has the steps. With {@code -Dgokafka.screenshots=FOLDER} it keeps pictures of all pages. */
@ExtendWith({KafkaCluster.class, SecureCluster.Shared.class})
class ConsoleIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>/ü";

    @BeforeAll
    static void thereIsABrowser() {
        Tools.require("chromium", "--version");
        Tools.require("node", "-e", "require('" + Tools.nodeModules() + "/playwright-core')");
    }

    @Test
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
        String address = "http://" + kafka.cluster().node(0).http();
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
    void administratorLogsInAndGivesAUserATopic(SecureCluster cluster) throws Exception {
        browse(
                "http://" + cluster.brokers.node(0).http(),
                "access",
                cluster.admin().topic(1),
                Files.readString(cluster.folder.resolve("admin.password")).strip());
    }

    private static void browse(String... args) throws Exception {
        String script =
                Path.of(ConsoleIT.class.getResource("console.js").toURI()).toString();
        Child.Result result = Child.run(
                "",
                Map.of(
                        "NODE_PATH",
                        Tools.nodeModules().toString(),
                        "SCREENSHOTS",
                        System.getProperty("gokafka.screenshots", "")),
                Stream.concat(Stream.of("node", script), Stream.of(args)).toList());
        assertEquals(0, result.exit(), result.output());
    }
}

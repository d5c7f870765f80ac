package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Producer;
import io.gokafka.client.ProducerConfig;
import io.gokafka.client.ProducerRecord;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A whole broker in this JVM, and a client. Each test has a group and a topic of one name. */
@SuppressWarnings("NullAway.Init") // the fields are set before all tests
abstract class QueueBrokerFixture {
    static final Duration LONG = Duration.ofSeconds(30);

    static WholeBrokers broker;
    static GokafkaClient client;
    static HostedPartitions hosted;

    @BeforeAll
    static void start(@TempDir Path folder) {
        broker = new WholeBrokers(folder).startCluster(1, "console=write", "group-share-min-heartbeat-interval=50ms");
        hosted = (HostedPartitions) broker.context().kernel().hosted();
        client = GokafkaClient.connect(ClientConfig.of(broker.address("grpc").toString()));
    }

    @AfterAll
    static void stop() {
        client.close();
        broker.close();
    }

    static void queue(String name, int partitions, Map<String, String> topicSettings) {
        client.topics().create(name, partitions, 1, topicSettings);
        set(name, "share.auto.offset.reset", "earliest");
    }

    static void deadLetters(String group, boolean copies) {
        client.topics().create("dlq." + group, 1, 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        set(group, "errors.deadletterqueue.topic.name", "dlq." + group);
        set(group, "errors.deadletterqueue.copy.record.enable", Boolean.toString(copies));
    }

    static void set(String group, String name, String value) {
        client.groups()
                .alterSettings(
                        group,
                        List.of(new AlterTopicConfig.Change(name, AlterTopicConfig.Operation.SET, Optional.of(value))));
    }

    static void send(String topic, List<String> values) {
        try (Producer producer = client.producer(ProducerConfig.defaults())) {
            values.stream()
                    .map(value -> producer.send(ProducerRecord.of(topic, "key of " + value, value)
                            .withHeaders(List.of(Header.of("h", value)))))
                    .toList()
                    .forEach(Await::result);
        }
    }

    static QueueConsumer worker(String name) {
        return client.queueConsumer(QueueConfig.of(name, name));
    }

    static Delivery next(QueueConsumer worker) {
        return worker.receive(LONG).orElseThrow();
    }

    static void reject(String name, QueueConsumer worker, int records) {
        for (int i = 0; i < records; i++) {
            assertTrue(Await.result(next(worker).reject()).isConfirmed());
        }
        Await.until("the dead letters", () -> end("dlq." + name) == records);
    }

    static long end(String topic) {
        return client.topics().offset(new TopicPartition(topic, 0), new ListOffsets.Query.Latest());
    }

    /** Random letters, which compression shrinks by less than half. */
    static String noise(int length) {
        return new Random(1)
                .ints(length, 'a', 'z' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}

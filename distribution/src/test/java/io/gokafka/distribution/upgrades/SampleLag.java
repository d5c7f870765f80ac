package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Changes that the last of three brokers has missed because it was killed: records in partitions that it led and followed, a log start
 * beyond the end of its copy, a group's offset, a topic setting and a deleted topic.
 */
record SampleLag(TestCluster cluster) implements SamplePart {
    private static final String TOPIC = "lag";
    private static final int PARTITIONS = 3;
    private static final String TRIMMED = "lag-trimmed";
    private static final String DELETED = "lag-deleted";
    private static final int SEEN = 10;
    private static final int MISSED = 200;
    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS =
            Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(SEEN + 1));

    /** The partitions whose records the broker has missed. */
    static List<TopicPartition> partitions() {
        List<TopicPartition> partitions = new ArrayList<>(List.of(new TopicPartition(TRIMMED, 0)));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            partitions.add(new TopicPartition(TOPIC, partition));
        }
        return partitions;
    }

    @Override
    public void write() throws Exception {
        Kafka kafka = Kafka.of(cluster);
        try (Admin admin = kafka.admin()) {
            NewTopic topic = new NewTopic(TOPIC, PARTITIONS, (short) 3).configs(Map.of("retention.ms", "-1"));
            Kafka.get(admin.createTopics(List.of(topic)).all());
            Kafka.awaitLeaders(admin, TOPIC, PARTITIONS);
        }
        for (String topic : List.of(TRIMMED, DELETED)) {
            SampleData.create(cluster, topic, Map.of("retention.ms", "-1"));
            kafka.fill(topic, 0, SEEN);
        }
        fill(SEEN);
        commit(Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(1)));

        cluster.nodes().getLast().kill();

        fill(MISSED);
        kafka.fill(TRIMMED, 0, MISSED);
        commit(OFFSETS);
        try (Admin admin = kafka.admin()) {
            var start = RecordsToDelete.beforeOffset(SEEN + MISSED - 2);
            Kafka.get(admin.deleteRecords(Map.of(new TopicPartition(TRIMMED, 0), start))
                    .all());
            var change = new AlterConfigOp(new ConfigEntry("retention.bytes", "1073741824"), AlterConfigOp.OpType.SET);
            Kafka.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(change)))
                    .all());
            Kafka.get(admin.deleteTopics(List.of(DELETED)).all());
        }
    }

    @Override
    public void check() {
        Kafka kafka = Kafka.of(cluster);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(written(), Reading.values(Reading.all(kafka, TOPIC, partition)));
        }
        assertEquals(Reading.numbers(MISSED - 2, MISSED), Reading.values(Reading.all(kafka, TRIMMED, 0)));
        try (Admin admin = kafka.admin();
                GokafkaClient client = cluster.connect()) {
            assertEquals(
                    OFFSETS, Kafka.get(admin.listConsumerGroupOffsets(TOPIC).partitionsToOffsetAndMetadata()));
            assertEquals("1073741824", client.topics().describe(TOPIC).configs().get("retention.bytes"));
            assertFalse(Kafka.get(admin.listTopics().names()).contains(DELETED));
        }
    }

    @Override
    public void resume() {
        fill(1);
        List<String> expected = written();
        expected.add("0");
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(expected, Reading.values(Reading.all(Kafka.of(cluster), TOPIC, partition)));
        }
    }

    private static List<String> written() {
        List<String> values = new ArrayList<>(Reading.numbers(0, SEEN));
        values.addAll(Reading.numbers(0, MISSED));
        return values;
    }

    private void fill(int count) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            Kafka.of(cluster).fill(TOPIC, partition, count);
        }
    }

    private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        try (var consumer = Kafka.of(cluster).consumer("group.id", TOPIC)) {
            consumer.commitSync(offsets);
        }
    }
}

package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A group's offset that a restore has brought back and that nobody has moved since. The group is named after its topic. */
record SampleRestoredOffset(TestCluster cluster, String topic) implements SamplePart {
    static final int LEVEL = 19;

    @Override
    public void write() throws Exception {
        SampleData.create(cluster, topic, Map.of("retention.ms", "-1"));
        Kafka.of(cluster).fill(topic, 0, 3);
        try (var consumer = Kafka.of(cluster).consumer("group.id", topic)) {
            consumer.commitSync(Map.of(partition(), new OffsetAndMetadata(1)));
        }
        cluster.run("backups", "create");
        cluster.run("backups", "restore", "latest", "--topics", topic, "--replace");
    }

    @Override
    public void check() {
        assertEquals(1, committed());
    }

    @Override
    public void resume() {
        try (var consumer = Kafka.of(cluster).consumer("group.id", topic)) {
            consumer.assign(List.of(partition()));
            assertEquals(Reading.numbers(1, 3), Reading.values(Reading.poll(consumer, 2)));
            consumer.commitSync();
        }
        assertEquals(3, committed());
    }

    private TopicPartition partition() {
        return new TopicPartition(topic, 0);
    }

    private long committed() {
        try (Admin admin = Kafka.of(cluster).admin()) {
            var offsets = Kafka.get(admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata());
            return offsets.get(partition()).offset();
        }
    }
}

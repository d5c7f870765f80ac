package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.request.Backup;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Two topics that were deleted with two more records than their backup has. One has been restored, and the other has not. */
record SampleUsedOffsets(TestCluster cluster, String name) implements SamplePart {
    static final int LEVEL = 20;

    @Override
    public void write() throws Exception {
        List<String> topics = List.of(restored(), deleted());
        for (String topic : topics) {
            SampleData.create(cluster, topic, Map.of("retention.ms", "-1"));
            kafka().fill(topic, 0, 3);
        }
        cluster.run("backups", "create");
        topics.forEach(topic -> kafka().fill(topic, 0, 2));
        try (Admin admin = kafka().admin()) {
            Kafka.get(admin.deleteTopics(topics).all());
        }
        cluster.run("backups", "restore", "latest", "--topics", restored());
        kafka().fill(restored(), 0, 1);
    }

    @Override
    public void check() {
        assertEquals(List.of(0L, 1L, 2L, 5L), offsets(restored()));
        try (Admin admin = kafka().admin()) {
            assertFalse(Kafka.get(admin.listTopics().names()).contains(deleted()));
        }
    }

    @Override
    public void resume() {
        cluster.run("backups", "restore", backupOf(deleted()), "--topics", deleted());
        kafka().fill(deleted(), 0, 1);
        assertEquals(List.of(0L, 1L, 2L, 5L), offsets(deleted()));
    }

    private String backupOf(String topic) {
        try (GokafkaClient client = cluster.connect()) {
            return client.backups().list("").backups().stream()
                    .map(Backup::id)
                    .filter(id -> client.backups().content(id, "").topics().stream()
                            .anyMatch(each -> each.name().equals(topic)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private List<Long> offsets(String topic) {
        return Reading.all(kafka(), topic, 0).stream()
                .map(ConsumerRecord::offset)
                .toList();
    }

    private String restored() {
        return name + "-restored";
    }

    private String deleted() {
        return name + "-deleted";
    }

    private Kafka kafka() {
        return Kafka.of(cluster);
    }
}

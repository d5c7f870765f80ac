package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.ListSchedules;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;

/** A paused schedule topic with a due record. The target is protected from deletion. */
record SampleSchedule(TestCluster cluster, String target) implements SamplePart {
    static final int LEVEL = 17;

    @Override
    public void write() {
        SampleData.create(cluster, target, Map.of("retention.ms", "-1", "deletion.protection", "true"));
        SampleData.create(
                cluster,
                schedules(),
                Map.of("cleanup.policy", "compact", "schedule.target", target, "schedule.paused", "true"));
        schedule("first");
    }

    @Override
    public void check() {
        assertEquals(List.of(), delivered());
        try (GokafkaClient client = cluster.connect()) {
            Await.until(
                    "one record waits",
                    Kafka.TIMEOUT,
                    () -> client.ask(new ListSchedules(schedules(), 0, 0, 0, 1, Optional.empty()))
                                    .waiting()
                            == 1);
        }
        try (Admin admin = Kafka.of(cluster).admin()) {
            assertThrows(
                    TopicDeletionDisabledException.class,
                    () -> Kafka.get(admin.deleteTopics(List.of(target)).all()));
        }
    }

    @Override
    public void resume() throws Exception {
        cluster.run("topics", "alter", schedules(), "--config", "schedule.paused=false");
        awaitDelivered("first");
        schedule("second");
        awaitDelivered("first", "second");
    }

    private String schedules() {
        return target + ".later";
    }

    private void schedule(String key) {
        try (var producer = Kafka.of(cluster).producer()) {
            var record = new ProducerRecord<>(schedules(), key, key);
            record.headers().add("deliver-at", "2024-01-01T00:00:00Z".getBytes(StandardCharsets.UTF_8));
            Kafka.get(producer.send(record));
        }
    }

    private void awaitDelivered(String... values) {
        Await.until(
                "the due records are delivered",
                Kafka.TIMEOUT,
                () -> delivered().size() >= values.length);
        assertEquals(List.of(values), delivered());
    }

    private List<String> delivered() {
        return Reading.values(Reading.committed(Kafka.of(cluster), target, 0));
    }
}

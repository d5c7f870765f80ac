package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Queue;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A queue that is ordered by key. One job of the key is finished, and two are waiting. */
record SampleOrderedQueue(TestCluster cluster, String name) implements SamplePart {
    private static final String MODE = "share.ordering.mode";

    @Override
    public void write() {
        try (Queue queue = new Queue(Kafka.of(cluster), name, 1, MODE, "key")) {
            send("finished");
            try (var worker = queue.worker()) {
                assertEquals(List.of("0#1"), Queue.accept(worker, 1));
            }
            queue.awaitNoLag();
            queue.awaitEmpty();
        }
        send("first");
        send("second");
    }

    @Override
    public void check() {
        try (Queue queue = Queue.existing(Kafka.of(cluster), name)) {
            assertEquals("key", queue.settings().get(MODE));
            assertEquals("start 1, lag 2", queue.position());
        }
    }

    /** An unordered queue would deliver both jobs at once to gokafka's client, which it does not pace. */
    @Override
    public void resume() {
        try (GokafkaClient client = cluster.connect();
                QueueConsumer worker = client.queueConsumer(QueueConfig.of(name, name))) {
            List<Delivery> jobs = worker.receive(10, Kafka.TIMEOUT);
            assertEquals(
                    List.of("1#1"),
                    jobs.stream()
                            .map(job -> job.record().offset() + "#" + job.count())
                            .toList());
            assertTrue(Kafka.get(jobs.getFirst().accept()).isConfirmed());
        }
        try (Queue queue = Queue.existing(Kafka.of(cluster), name);
                var worker = queue.worker()) {
            assertEquals(List.of("2#1"), Queue.accept(worker, 1));
        }
    }

    private void send(String job) {
        try (var producer = Kafka.of(cluster).producer()) {
            Kafka.get(producer.send(new ProducerRecord<>(name, "customer", job)));
        }
    }
}

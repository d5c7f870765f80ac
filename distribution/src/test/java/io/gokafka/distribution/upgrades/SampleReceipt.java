package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Queue;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A queue whose workers have no session. One job is settled, and the other's worker never came back. */
record SampleReceipt(TestCluster cluster, String name) implements SamplePart {
    /** Long enough to be stored while it is held, and over by the time anyone opens the sample. */
    private static final Duration LOCK = Duration.ofSeconds(30);

    @Override
    public void write() {
        SampleData.create(cluster, name, Map.of("retention.ms", "-1"));
        cluster.run("queues", "create", name);
        try (GokafkaClient client = cluster.connect()) {
            Kafka.of(cluster).fill(name, 0, 2);
            accept(client, receive(client, "0#1"));
            var _ = receive(client, "1#1");
        }
    }

    @Override
    public void check() {
        try (Queue queue = Queue.existing(Kafka.of(cluster), name)) {
            assertEquals("start 1, lag 1", queue.position());
        }
    }

    @Override
    public void resume() {
        try (Queue queue = Queue.existing(Kafka.of(cluster), name);
                GokafkaClient client = cluster.connect()) {
            accept(client, receive(client, "1#2"));
            queue.awaitNoLag();
        }
    }

    private Job receive(GokafkaClient client, String offsetAndCount) {
        Job job = client.queues()
                .receive(new ReceiveJobs(name, 1, ReceiveJobs.MAX_WAIT, LOCK, List.of()))
                .jobs()
                .getFirst();
        assertEquals(offsetAndCount, job.record().offset() + "#" + job.deliveryCount());
        return job;
    }

    private void accept(GokafkaClient client, Job job) {
        client.queues().settle(name, new Settlement(job.receipt(), Settlement.Outcome.ACCEPT, ""));
    }
}

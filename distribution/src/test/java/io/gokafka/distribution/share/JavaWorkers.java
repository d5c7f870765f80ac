package io.gokafka.distribution.share;

import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Queue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.NullMarked;

/** Kafka's share consumers with default settings, each on its own thread. */
@NullMarked
final class JavaWorkers implements Workers {
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean isStopping;

    /** @param isExplicit whether they acknowledge and commit as in the guide, or leave both to the next poll as they do by default */
    JavaWorkers(Queue queue, int count, boolean isExplicit) {
        for (int i = 0; i < count; i++) {
            threads.execute(() -> work(queue, isExplicit));
        }
    }

    private void work(Queue queue, boolean isExplicit) {
        var config = queue.kafka.config(
                "group.id", queue.name, "share.acknowledgement.mode", isExplicit ? "explicit" : "implicit");
        try (var worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            worker.setAcknowledgementCommitCallback((offsets, failure) -> {
                if (failure != null) {
                    log.add("error: not acknowledged: " + offsets + ": " + failure);
                }
            });
            worker.subscribe(List.of(queue.name));
            while (!isStopping) {
                for (ConsumerRecord<String, String> job : worker.poll(Duration.ofSeconds(1))) {
                    run(job);
                    if (isExplicit) {
                        worker.acknowledge(job, AcknowledgeType.ACCEPT);
                    }
                }
                if (isExplicit) {
                    worker.commitSync(Kafka.TIMEOUT);
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            log.add("error: " + e);
        }
    }

    private void run(ConsumerRecord<String, String> job) throws InterruptedException {
        Thread.sleep(Long.parseLong(job.value().substring(0, job.value().indexOf(' '))));
        log.add("attempt " + job.deliveryCount().orElseThrow() + ": " + job.value());
    }

    @Override
    public List<String> log() {
        return List.copyOf(log);
    }

    @Override
    public void close() {
        isStopping = true;
        threads.close();
    }
}

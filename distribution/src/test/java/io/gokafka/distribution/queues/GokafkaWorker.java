package io.gokafka.distribution.queues;

import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
import io.gokafka.kit.queue.Delivery;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** A worker of our Java client, with connections of its own. */
final class GokafkaWorker implements Worker {
    private final GokafkaClient client;
    private final QueueConsumer consumer;
    private final Handler handler;
    private final int maxRecords;

    GokafkaWorker(Brokers brokers, String queue, Handler handler, int maxRecords) {
        this.handler = handler;
        this.maxRecords = maxRecords;
        client = brokers.connect();
        consumer = client.queueConsumer(QueueConfig.of(queue, queue));
    }

    @Override
    public List<Delivery> poll() {
        List<CompletableFuture<Delivery>> answers = consumer.receive(maxRecords, Brokers.POLL).stream()
                .map(this::acknowledge)
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<Delivery> acknowledge(io.gokafka.client.Delivery delivery) {
        var record = delivery.record();
        Delivery attempt = handler.handle(
                record.topicPartition(), record.offset(), Objects.requireNonNull(record.value()), delivery.count());
        var answer = switch (attempt.type()) {
            case ACCEPT -> delivery.accept();
            case RELEASE -> delivery.release();
            case REJECT -> delivery.reject();
            default -> throw new AssertionError("no worker answers with " + attempt.type());
        };
        return answer.thenApply(receipt -> Handler.answered(attempt, receipt.isConfirmed()));
    }

    @Override
    public void close() {
        consumer.close();
        client.close();
    }
}

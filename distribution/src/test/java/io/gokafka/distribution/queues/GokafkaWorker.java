package io.gokafka.distribution.queues;

import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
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
    public List<Attempt> poll() {
        List<CompletableFuture<Attempt>> answers = consumer.receive(maxRecords, Brokers.POLL).stream()
                .map(this::acknowledge)
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<Attempt> acknowledge(Delivery delivery) {
        Attempt attempt =
                handler.handle(Objects.requireNonNull(delivery.record().value()), delivery.count());
        var answer = switch (attempt.type()) {
            case ACCEPT -> delivery.accept();
            case RELEASE -> delivery.release();
            case REJECT -> delivery.reject();
            case RENEW -> delivery.renew();
        };
        return answer.thenApply(receipt -> attempt.answered(receipt.isConfirmed(), System.currentTimeMillis()));
    }

    @Override
    public void close() {
        consumer.close();
        client.close();
    }
}

package io.gokafka.distribution.schedules;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.NullMarked;

/** Kafka's consumer and share consumer read {@link ScheduledMails} as they arrive, with their default isolation. {@link #close} fails if a mail came early by the test's clock. */
@NullMarked
final class MailReaders implements AutoCloseable {
    static final String QUEUE = "senders";
    private static final Duration POLL = Duration.ofMillis(100);

    private final Collection<String> consumed = new ConcurrentLinkedQueue<>();
    private final Collection<String> early = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> threads;
    private volatile boolean isOpen = true;

    /** @param worked gets the mails of the share consumer, on that consumer's thread */
    MailReaders(Kafka kafka, Set<String> worked) {
        Executor executor = Thread.ofPlatform().daemon()::start;
        threads = CompletableFuture.allOf(
                CompletableFuture.runAsync(() -> consume(kafka), executor),
                CompletableFuture.runAsync(() -> work(kafka, worked), executor));
    }

    static void configureQueue(GokafkaClient client) {
        client.groups()
                .alterSettings(
                        QUEUE,
                        List.of(new AlterTopicConfig.Change(
                                "share.auto.offset.reset", AlterTopicConfig.Operation.SET, Optional.of("earliest"))));
    }

    private void consume(Kafka kafka) {
        try (var consumer = kafka.consumer()) {
            consumer.assign(IntStream.range(0, ScheduledMails.PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(ScheduledMails.TARGET, partition))
                    .toList());
            while (isOpen) {
                note(consumer.poll(POLL), consumed);
            }
        }
    }

    private void work(Kafka kafka, Set<String> worked) {
        try (var worker = new KafkaShareConsumer<>(
                kafka.config("group.id", QUEUE), new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(ScheduledMails.TARGET));
            while (isOpen) {
                note(worker.poll(POLL), worked);
            }
        }
    }

    private void note(ConsumerRecords<String, String> records, Collection<String> mails) {
        long now = System.currentTimeMillis();
        for (ConsumerRecord<String, String> record : records) {
            if (now < ScheduledMails.dueOf(record.value())) {
                early.add(record.value() + " at " + now);
            }
            mails.add(record.value());
        }
    }

    /** The consumer's mails so far. */
    List<String> consumed() {
        return List.copyOf(consumed);
    }

    void awaitMore() {
        int before = consumed.size();
        Await.until("further mails arrive", Kafka.TIMEOUT, () -> consumed.size() > before);
    }

    @Override
    public void close() {
        isOpen = false;
        Kafka.get(threads);
        ScheduledMails.assertNone("early", early.stream());
    }
}

package io.gokafka.distribution.kafka;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes the numbers from 0 on to three partitions, about fifty a second. Any failure of a record fails the test. */
final class SteadyProducer implements AutoCloseable {
    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final List<Future<?>> sent = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    SteadyProducer(Kafka kafka, String topic) {
        this.topic = topic;
        producer = kafka.producer();
        var _ = timer.scheduleWithFixedDelay(
                () -> sent.add(producer.send(new ProducerRecord<>(topic, sent.size() % 3, "", "" + sent.size()))),
                0,
                20,
                TimeUnit.MILLISECONDS);
    }

    /** Stops, and returns what was acknowledged. */
    List<Integer> finish() {
        timer.close();
        sent.forEach(Kafka::get);
        assertTrue(sent.size() > 10);
        return IntStream.range(0, sent.size()).boxed().toList();
    }

    /** What the topic has, sorted. */
    List<Integer> stored(Kafka reader) {
        return Stream.of(0, 1, 2)
                .flatMap(partition -> Reading.values(Reading.all(reader, topic, partition)).stream())
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        producer.close(Duration.ZERO);
    }
}

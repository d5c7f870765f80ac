package io.gokafka.benchmarks.jobs;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces jobs of 100 bytes with Kafka's client, evenly over the partitions. Threading: for one thread. */
final class Feed implements AutoCloseable {
    static final int VALUE_BYTES = 100;

    private final String topic;
    private final Crew crew;
    private final KafkaProducer<String, String> producer;
    private long sent;

    /** @param crew is told of failures */
    Feed(Cluster cluster, String topic, Duration linger, Crew crew) {
        this.topic = topic;
        this.crew = crew;
        Map<String, Object> config = cluster.peer().client();
        config.put(ProducerConfig.LINGER_MS_CONFIG, linger.toMillis());
        producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    /** A value that starts with a time from {@link System#nanoTime}. */
    static String value(long due) {
        String time = due + " ";
        return time + "x".repeat(VALUE_BYTES - time.length());
    }

    static long dueOf(String value) {
        return Long.parseLong(value, 0, value.indexOf(' '), 10);
    }

    void send(long due) {
        var _ = producer.send(
                new ProducerRecord<>(topic, Long.toString(sent++), value(due)), (_, error) -> crew.fail(error));
    }

    void flush() {
        producer.flush();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}

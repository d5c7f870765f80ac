package io.gokafka.distribution.queues;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes the jobs of a queue with Kafka's producer, and remembers them. For one thread at a time. */
final class JobWriter {
    /** The jobs that a round writes to each partition. A round is one transaction, where the queue has transactions. */
    static final int ROUND = 5;

    private static final int SHARED_KEYS = 4;

    private final Brokers brokers;
    private final Settings settings;
    private final RandomGenerator random;
    private final List<Job> jobs = new ArrayList<>();

    JobWriter(Brokers brokers, Settings settings, long seed) {
        this.brokers = brokers;
        this.settings = settings;
        this.random = new SplittableRandom(seed);
    }

    List<Job> jobs() {
        return List.copyOf(jobs);
    }

    /** Writes so many committed rounds, and aborted rounds between them. The producer is new, so it has no stale metadata. */
    void write(UUID topicId, int rounds, IntSupplier sizes) {
        Map<String, Object> config = brokers.kafkaConfig(Map.of("max.block.ms", Brokers.TIMEOUT.toMillis()));
        if (settings.transactional) {
            config.put("transactional.id", settings.name);
        }
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer())) {
            if (settings.transactional) {
                producer.initTransactions();
            }
            for (int round = 0; round < rounds; round++) {
                if (settings.transactional) {
                    transact(producer, topicId, sizes);
                } else {
                    send(producer, topicId, sizes, false);
                }
            }
        }
    }

    private void transact(KafkaProducer<String, byte[]> producer, UUID topicId, IntSupplier sizes) {
        if (random.nextInt(4) == 0) {
            producer.beginTransaction();
            send(producer, topicId, sizes, true);
            producer.abortTransaction();
        }
        producer.beginTransaction();
        send(producer, topicId, sizes, false);
        producer.commitTransaction();
    }

    private void send(KafkaProducer<String, byte[]> producer, UUID topicId, IntSupplier sizes, boolean aborted) {
        long now = System.currentTimeMillis();
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        for (int i = 0; i < ROUND * settings.partitions; i++) {
            int id = jobs.size() + i;
            // Compaction leaves the jobs with keys of their own, and so makes gaps within batches.
            String key = random.nextBoolean() ? "own-" + id : "shared-" + random.nextInt(SHARED_KEYS);
            byte[] value = Job.value(id, settings.schemaId, sizes.getAsInt());
            answers.add(producer.send(new ProducerRecord<>(settings.name, i / ROUND, key, value)));
        }
        producer.flush();
        for (Future<RecordMetadata> answer : answers) {
            RecordMetadata written = assertDoesNotThrow(() -> answer.get());
            jobs.add(new Job(
                    jobs.size(), new Job.Position(topicId, written.partition(), written.offset()), aborted, now));
        }
    }
}

package io.gokafka.distribution.queues;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Writes the jobs of a queue with Kafka's producer, and remembers them. For one thread at a time. */
final class JobWriter {
    /** The jobs that a round writes to each partition. A round is one transaction, where the queue has transactions. */
    static final int ROUND = 5;

    private static final int SHARED_KEYS = 4;
    private static final int NO_JOB = -1;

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

    /** Schedules a round of jobs, and waits until the queue's topic has them. */
    void writeBySchedule(UUID topicId, int size) {
        List<Integer> ids = IntStream.range(jobs.size(), jobs.size() + ROUND * settings.partitions)
                .boxed()
                .toList();
        long due = schedule(ids, size);
        Map<Integer, ConsumerRecord<byte[], byte[]>> stored = new HashMap<>();
        Await.until(settings.name + " has its scheduled jobs", Brokers.TIMEOUT, () -> {
            var _ = brokers.read(
                    settings.name, settings.partitions, record -> stored.put(Job.idOf(record.value()), record));
            return stored.keySet().containsAll(ids);
        });
        assertFalse(stored.containsKey(NO_JOB), "a moved or cancelled record is delivered");
        for (int id : ids) {
            ConsumerRecord<byte[], byte[]> record = Objects.requireNonNull(stored.get(id));
            assertTrue(record.timestamp() >= due, () -> record + " is delivered before " + due);
            jobs.add(new Job(id, new Job.Position(topicId, record.partition(), record.offset()), false, due));
        }
        settings.scheduledJobs.addAll(ids);
    }

    /** Returns the due time. In one transaction, the moves and cancellations win on a machine of any speed. */
    private long schedule(List<Integer> ids, int size) {
        Map<String, Object> config = brokers.kafkaConfig(
                Map.of("max.block.ms", Brokers.TIMEOUT.toMillis(), "transactional.id", settings.scheduleTopicName()));
        byte[] replaced = Job.value(NO_JOB, settings.schemaId, size);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            long now = System.currentTimeMillis();
            long due = now + 1000;
            for (int id : ids) {
                schedule(producer, "own-" + id, replaced, now);
                schedule(producer, "own-" + id, Job.value(id, settings.schemaId, size), due);
                schedule(producer, "cancelled-" + id, replaced, now);
                schedule(producer, "cancelled-" + id, null, now);
            }
            producer.commitTransaction();
            return due;
        }
    }

    private void schedule(KafkaProducer<String, byte[]> producer, String key, byte @Nullable [] value, long due) {
        ProducerRecord<String, byte[]> record = new ProducerRecord<>(settings.scheduleTopicName(), key, value);
        if (value != null) {
            record.headers().add("deliver-at", Long.toString(due).getBytes(StandardCharsets.UTF_8));
        }
        var _ = producer.send(record);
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

package io.gokafka.harness.downtime;

import io.gokafka.harness.Sleep;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * Kafka's Java clients on one topic: a client for each {@link Role}, and commits to each broker. Each client has a
 * thread of its own.
 *
 * <p>Kafka's Java clients run with their default timeouts and retries. The producer sends 50 records of 4 kB a second,
 * so the send buffers towards a silent broker fill up. Each client has its own kind of wait:
 *
 * <ul>
 *   <li>a producer: from a record's send to its acknowledgement
 *   <li>a consumer, whose group the faulty broker coordinates: from a record's send to its arrival
 *   <li>a committer for each broker that coordinates groups: for one {@code commitSync}
 *   <li>a queue worker: from a record's send to its first delivery
 * </ul>
 */
final class TimedClients implements AutoCloseable {
    /** At this rate, the send buffers towards a silent broker are full before that broker counts as dead. */
    private static final int RECORD_BYTES = 4000;

    private static final int WARM_UP_ROUNDS = 3;
    private static final long SEND_PAUSE_MILLIS = 20;
    private static final long COMMIT_PAUSE_MILLIS = 200;
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final WaitMeter meter = new WaitMeter(System::nanoTime);
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Object> config;
    private final String topic;
    private final int partitions;
    private int commitGroups;
    private volatile boolean isClosed;

    TimedClients(ClusterAdmin admin, Timeouts timeouts, int partitions) {
        this.config = admin.clientConfig();
        this.topic = timeouts.toString();
        this.partitions = partitions;
        config.putAll(timeouts.config());
    }

    /** Creates the topic, and starts the clients. The victim coordinates the consumer's group. */
    void start(ClusterAdmin admin, int victim) {
        admin.createTopic(topic, partitions);
        admin.awaitInSync();
        admin.startShareGroupAtEarliest(topic + "-workers");
        work(topic + "-workers");
        admin.twoGroupsOfEachBroker(topic).forEach((broker, groups) -> {
            commit(groups.getFirst());
            if (broker == victim) {
                consume(groups.getLast());
            }
        });
        produce();
    }

    WaitMeter meter() {
        return meter;
    }

    /** Waits until each client gets new records in each partition. What a cold cluster has held up does not count against the fault. */
    void awaitSteady() {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            meter.reset();
            for (Role role : Role.values()) {
                int subjects = role == Role.COMMIT ? commitGroups : partitions;
                String what = "a " + role + " with " + topic + " timeouts is served before the fault";
                Await.until(what, ClusterAdmin.TIMEOUT, () -> meter.served(role) == subjects);
            }
        }
    }

    private void produce() {
        var producer = new KafkaProducer<>(config, new LongSerializer(), new ByteArraySerializer());
        byte[] value = new byte[RECORD_BYTES];
        repeat(Role.PRODUCER, SEND_PAUSE_MILLIS, () -> producer.close(Duration.ZERO), number -> {
            int partition = (int) (number % partitions);
            String subject = subject(partition);
            List<Role> waiting = List.of(Role.PRODUCER, Role.CONSUMER, Role.WORKER);
            waiting.forEach(role -> meter.begin(role, subject, number));
            var _ = producer.send(new ProducerRecord<>(topic, partition, number, value), (_, error) -> {
                if (error == null) {
                    meter.end(Role.PRODUCER, subject, number);
                } else {
                    meter.failed(Role.PRODUCER, error);
                    waiting.forEach(role -> meter.end(role, subject, number));
                }
            });
        });
    }

    private void consume(String group) {
        Map<String, Object> own = inGroup(group);
        own.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        var consumer = new KafkaConsumer<>(own, new LongDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        repeat(
                Role.CONSUMER,
                0,
                () -> consumer.close(CloseOptions.timeout(Duration.ZERO)),
                _ -> received(Role.CONSUMER, consumer.poll(POLL)));
    }

    private void work(String group) {
        var worker = new KafkaShareConsumer<>(inGroup(group), new LongDeserializer(), new ByteArrayDeserializer());
        worker.subscribe(List.of(topic));
        repeat(Role.WORKER, 0, () -> worker.close(Duration.ZERO), _ -> received(Role.WORKER, worker.poll(POLL)));
    }

    private void commit(String group) {
        var consumer = new KafkaConsumer<>(inGroup(group), new LongDeserializer(), new ByteArrayDeserializer());
        String subject = "group " + group;
        commitGroups++;
        repeat(Role.COMMIT, COMMIT_PAUSE_MILLIS, () -> consumer.close(CloseOptions.timeout(Duration.ZERO)), number -> {
            meter.begin(Role.COMMIT, subject, number);
            try {
                consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(number)));
            } finally {
                meter.end(Role.COMMIT, subject, number);
            }
        });
    }

    private void received(Role role, ConsumerRecords<Long, byte[]> records) {
        records.forEach(record -> meter.end(role, subject(record.partition()), record.key()));
    }

    private static String subject(int partition) {
        return "partition " + partition;
    }

    private Map<String, Object> inGroup(String group) {
        Map<String, Object> own = new HashMap<>(config);
        own.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        return own;
    }

    private void repeat(Role role, long pauseMillis, Runnable close, LongConsumer step) {
        threads.add(Thread.ofPlatform().daemon().name(topic + " " + role).start(() -> {
            for (long number = 0; !isClosed; number++) {
                try {
                    Sleep.millis(pauseMillis);
                    step.accept(number);
                } catch (RuntimeException e) {
                    meter.failed(role, e);
                }
            }
            try {
                var _ = Thread.interrupted();
                close.run();
            } catch (KafkaException _) {
                // The fault lasts, so a client may be unable to leave its group.
            }
        }));
    }

    @Override
    public void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                var _ = thread.join(CLOSE_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

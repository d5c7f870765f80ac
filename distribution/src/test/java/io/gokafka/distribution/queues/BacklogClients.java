package io.gokafka.distribution.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.client.ConsumerConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.kit.queue.QueueChecker;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** The clients of {@link BacklogMemoryIT}. They are a process of their own, because their fetches do not fit into the heap of the tests. */
final class BacklogClients {
    static final String QUEUE = "backlog";
    static final String FILLED = "the backlog is written";
    static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final int WORKERS = 160;
    private static final int CONSUMERS = 50;
    private static final int PARTITIONS = 16;
    private static final int ROUNDS = 240;
    private static final int JOBS_PER_PARTITION = ROUNDS * JobWriter.ROUND;

    /** Each consumer reads a tenth of the backlog, from its own place in all partitions. */
    private static final int JOBS_PER_CONSUMER = PARTITIONS * JOBS_PER_PARTITION / 10;

    /** The default of Kafka's client. */
    private static final int MAX_POLL_RECORDS = 500;

    private BacklogClients() {}

    /** Takes the broker's gRPC address and its Kafka address. */
    public static void main(String[] args) {
        Brokers brokers = new Brokers(List.of(args[0]), args[1]);
        Settings settings = new Settings(QUEUE);
        settings.partitions = PARTITIONS;
        new DeadLetters(true).configure(settings);
        try (TestQueue queue = new TestQueue(brokers, settings, 1);
                Tasks consumers = new Tasks()) {
            queue.create();
            fill(queue);
            System.out.println(FILLED);
            for (int i = 0; i < CONSUMERS; i++) {
                long from = 9L * JOBS_PER_PARTITION / 10 * i / CONSUMERS;
                consumers.start(i % 2 == 0 ? () -> consumeWithKafka(brokers, from) : () -> consume(brokers, from));
            }
            queue.startWorkers(IntStream.range(0, WORKERS), MAX_POLL_RECORDS);
            QueueChecker checker = queue.finish(TIMEOUT).check();
            System.out.println(checker.summary() + ", deliveries " + queue.deliveriesByClient());
            assertEquals(List.of(), checker.violations().stream().limit(10).toList());
        }
    }

    /** Each order of magnitude from 100 B to 1 MB has as many jobs. */
    private static void fill(TestQueue queue) {
        int[] sizes = new SplittableRandom(1)
                .doubles((long) PARTITIONS * JOBS_PER_PARTITION, 2, 6)
                .mapToInt(exponent -> (int) Math.pow(10, exponent))
                .toArray();
        assertTrue(IntStream.of(sizes).asLongStream().sum() >= 2_000_000_000L);
        queue.write(ROUNDS, IntStream.of(sizes).iterator()::nextInt);
    }

    private static void consumeWithKafka(Brokers brokers, long from) {
        var partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(QUEUE, partition))
                .toList();
        try (var consumer = brokers.kafkaConsumer()) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, from));
            readShare(() -> consumer.poll(Brokers.POLL).count());
        }
    }

    private static void consume(Brokers brokers, long from) {
        var partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new io.gokafka.api.TopicPartition(QUEUE, partition))
                .toList();
        try (GokafkaClient client = brokers.connect();
                var consumer = client.consumer(ConsumerConfig.defaults())) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, from));
            readShare(() -> consumer.poll(Brokers.POLL).size());
        }
    }

    private static void readShare(IntSupplier poll) {
        int read = 0;
        while (read < JOBS_PER_CONSUMER) {
            read += poll.getAsInt();
        }
    }
}

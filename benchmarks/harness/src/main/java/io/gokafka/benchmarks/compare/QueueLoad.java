package io.gokafka.benchmarks.compare;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * One producer, and workers on Kafka's share consumer with its default settings: each poll accepts the records of the poll before. A record counts
 * when the broker has confirmed its acknowledgement.
 *
 * <p>Threading: for one thread. Each worker has a thread of its own.
 */
public final class QueueLoad implements AutoCloseable {
    private static final int RECORD_BYTES = 100;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration STALL = Duration.ofMinutes(1);

    private final String topic;
    private final KafkaProducer<byte[], byte[]> producer;
    private final List<Thread> workers = new ArrayList<>();
    private final Random random = new Random(1);
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private volatile @Nullable Queue<Long> latencyNanos;
    private volatile boolean isClosed;
    private long sent;

    /** Starts the workers. The topic is empty, and the group starts at the earliest offset. */
    public QueueLoad(Map<String, Object> client, String topic, String group, int count) {
        this.topic = topic;
        producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
        Map<String, Object> config = new HashMap<>(client);
        config.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        for (int i = 0; i < count; i++) {
            workers.add(Thread.ofPlatform().name("queue-worker-" + i).start(() -> work(config)));
        }
    }

    private void work(Map<String, Object> config) {
        try (var consumer =
                new KafkaShareConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            // A record whose acknowledgement has failed comes again, and counts then.
            consumer.setAcknowledgementCommitCallback((offsets, error) -> acknowledged.addAndGet(
                    error == null
                            ? offsets.values().stream().mapToLong(Set::size).sum()
                            : 0));
            consumer.subscribe(List.of(topic));
            while (!isClosed) {
                gate.await();
                time(consumer.poll(POLL));
            }
        } catch (InterruptedException | RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    private void time(ConsumerRecords<byte[], byte[]> records) {
        Queue<Long> latencies = latencyNanos;
        if (latencies != null) {
            long now = System.nanoTime();
            for (ConsumerRecord<byte[], byte[]> record : records) {
                latencies.add(now - ByteBuffer.wrap(record.value()).getLong());
            }
        }
    }

    /** Holds the workers back, and writes a backlog. */
    public void fill(int records) throws InterruptedException {
        gate = new CountDownLatch(1);
        Thread.sleep(POLL.multipliedBy(2)); // the last polls end
        for (int i = 0; i < records; i++) {
            send(System.nanoTime());
        }
        producer.flush();
    }

    /** Lets the workers go, and returns the time until the whole backlog is acknowledged. */
    public Duration drain() throws IOException, InterruptedException {
        long start = System.nanoTime();
        gate.countDown();
        awaitAcknowledged();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /**
     * Sends records to the waiting workers. A latency counts from the moment at which the record was due, so a producer that is held up hides no
     * delay.
     *
     * @param rate records a second
     * @return the latencies of the deliveries in milliseconds, sorted
     */
    double[] steady(int rate, int records) throws IOException, InterruptedException {
        Queue<Long> latencies = new ConcurrentLinkedQueue<>();
        latencyNanos = latencies;
        long start = System.nanoTime();
        for (int i = 0; i < records; i++) {
            long due = start + i * 1_000_000_000L / rate;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            send(due);
        }
        awaitAcknowledged();
        latencyNanos = null;
        return latencies.stream().mapToDouble(nanos -> nanos / 1e6).sorted().toArray();
    }

    /** The key spreads the records evenly over the partitions. */
    private void send(long due) {
        byte[] value = new byte[RECORD_BYTES];
        random.nextBytes(value);
        ByteBuffer.wrap(value).putLong(due);
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(sent++).array();
        var _ = producer.send(
                new ProducerRecord<>(topic, key, value), (_, error) -> failure.compareAndSet(null, error));
    }

    private void awaitAcknowledged() throws IOException, InterruptedException {
        long seen = -1;
        long seenAt = 0;
        for (long now = acknowledged.get(); now < sent; now = acknowledged.get()) {
            if (failure.get() != null) {
                throw new IOException("a client has failed: " + failure.get(), failure.get());
            }
            if (now > seen) {
                seen = now;
                seenAt = System.nanoTime();
            } else if (System.nanoTime() - seenAt > STALL.toNanos()) {
                throw new IOException(
                        (sent - now) + " records have not been acknowledged for " + STALL.toSeconds() + " s");
            }
            Thread.sleep(2);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        gate.countDown();
        producer.close(Duration.ZERO);
        try {
            for (Thread worker : workers) {
                worker.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the workers end by themselves
        }
    }
}

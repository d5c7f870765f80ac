package io.gokafka.benchmarks.ordered;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** The members of one group, on Kafka's consumers. Threading: for one thread. Each worker has a thread of its own. */
final class Workers implements AutoCloseable {
    private static final Duration JOB = Duration.ofMillis(20);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TO_JOIN = Duration.ofMinutes(1);

    /**
     * Counts since the start.
     *
     * @param finished a repeated job counts once
     * @param early the jobs that began before the previous job of their key had ended
     * @param jobBytes of the received keys and values
     * @param downloadedBytes of all responses
     */
    record Totals(long nanos, long finished, long early, long jobBytes, long downloadedBytes) {}

    private final List<Thread> threads = new ArrayList<>();
    private final Set<Long> finished = ConcurrentHashMap.newKeySet();
    private final AtomicLong early = new AtomicLong();
    private final AtomicLong jobBytes = new AtomicLong();
    private final List<Metric> downloads = new CopyOnWriteArrayList<>();
    private final Semaphore firstJobs = new Semaphore(0);
    private volatile @Nullable Exception failure;
    private volatile boolean isClosed;

    /** Returns when each worker has got a job. Workers join one by one, because Kafka's consumer spins while it joins, and 50 would starve the brokers. */
    void start(Contender contender, Map<String, Object> config) throws IOException, InterruptedException {
        for (int i = 0; i < contender.workers(); i++) {
            threads.add(Thread.ofPlatform().name("worker-" + i).start(() -> run(contender, config)));
            if (!firstJobs.tryAcquire(TO_JOIN.toSeconds(), TimeUnit.SECONDS)) {
                checkNoFailure();
                throw new IOException("worker " + i + " got no job within " + TO_JOIN.toSeconds() + " s");
            }
        }
    }

    private void run(Contender contender, Map<String, Object> config) {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try {
            if (contender.isQueue()) {
                try (var consumer = new KafkaShareConsumer<>(config, bytes, bytes)) {
                    consumer.subscribe(List.of(Trial.TOPIC));
                    work(() -> consumer.poll(POLL), consumer.metrics());
                }
            } else {
                try (var consumer = new KafkaConsumer<>(config, bytes, bytes)) {
                    consumer.subscribe(List.of(Trial.TOPIC));
                    work(() -> consumer.poll(POLL), consumer.metrics());
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            failure = e;
        }
    }

    private void work(Supplier<ConsumerRecords<byte[], byte[]>> poll, Map<MetricName, ? extends Metric> metrics)
            throws InterruptedException {
        downloads.add(metrics.values().stream()
                .filter(metric -> metric.metricName().name().equals("incoming-byte-total"))
                .filter(metric -> !metric.metricName().tags().containsKey("node-id"))
                .findAny()
                .orElseThrow());
        boolean hasBegun = false;
        while (!isClosed) {
            ConsumerRecords<byte[], byte[]> jobs = poll.get();
            if (!hasBegun && !jobs.isEmpty()) {
                hasBegun = true;
                firstJobs.release();
            }
            jobs.forEach(job -> jobBytes.addAndGet((long) job.key().length + job.value().length));
            for (ConsumerRecord<byte[], byte[]> job : jobs) {
                handle(job);
            }
        }
    }

    private void handle(ConsumerRecord<byte[], byte[]> job) throws InterruptedException {
        long previous = ByteBuffer.wrap(job.value()).getLong();
        if (previous >= 0 && !finished.contains(previous)) {
            early.incrementAndGet();
        }
        Thread.sleep(JOB);
        finished.add(job.offset());
    }

    Totals totals() throws IOException {
        checkNoFailure();
        long downloaded = downloads.stream()
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue())
                .sum();
        return new Totals(System.nanoTime(), finished.size(), early.get(), jobBytes.get(), downloaded);
    }

    private void checkNoFailure() throws IOException {
        if (failure != null) {
            throw new IOException("a worker has failed: " + failure, failure);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the workers end by themselves
        }
    }
}

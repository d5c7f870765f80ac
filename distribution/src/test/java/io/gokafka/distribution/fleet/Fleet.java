package io.gokafka.distribution.fleet;

import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The workers of all queues, in this process and with their clients' default settings. Not thread-safe. */
final class Fleet implements AutoCloseable {
    /** How a worker gets its jobs. */
    enum Kind {
        KAFKA,
        QUEUE_CONSUMER,
        GRPC,
        HTTP
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final int WORKERS_PER_CLIENT = 25;
    /** Of so many workers of a shared queue, one is Kafka's share consumer and one a {@link QueueConsumer}. */
    private static final int SESSIONS_ONE_IN = 12;

    private final TestCluster cluster;
    private final List<String> restAddresses;
    private final FleetSize size;
    private final RunLog log;
    private final List<GokafkaClient> clients = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isOpen = true;

    Fleet(TestCluster cluster, List<String> restAddresses, FleetSize size, RunLog log) {
        this.restAddresses = restAddresses;
        this.cluster = cluster;
        this.size = size;
        this.log = log;
    }

    void start() {
        for (FleetQueue queue : FleetQueue.values()) {
            for (int i = 0; i < size.workersOf(queue); i++) {
                if (threads.size() % WORKERS_PER_CLIENT == 0) {
                    clients.add(cluster.connect());
                }
                start(queue.id, kindOf(queue, i), clients.getLast());
            }
        }
    }

    private static Kind kindOf(FleetQueue queue, int number) {
        if (FleetQueue.SHARED.contains(queue) && number % SESSIONS_ONE_IN < 2) {
            return number % 2 == 0 ? Kind.KAFKA : Kind.QUEUE_CONSUMER;
        }
        return number % 2 == 0 ? Kind.GRPC : Kind.HTTP;
    }

    private void start(String queue, Kind kind, GokafkaClient client) {
        Work work = switch (kind) {
            case KAFKA -> () -> workWithKafka(queue);
            case QUEUE_CONSUMER -> () -> workWithConsumer(queue, client);
            case GRPC -> () -> workWithReceipts(new GrpcJobs(client.queues(), queue), kind);
            case HTTP -> () -> workWithReceipts(new HttpJobs(http, restAddresses, queue), kind);
        };
        threads.add(spawn(work));
    }

    private Thread spawn(Work work) {
        return Thread.startVirtualThread(() -> {
            try {
                work.run();
            } catch (InterruptedException | RuntimeException | AssertionError e) {
                if (isOpen) {
                    failures.add(e);
                }
            }
        });
    }

    /** Each poll accepts the jobs of the previous one. */
    private void workWithKafka(String queue) throws InterruptedException {
        String servers = cluster.nodes().stream().map(BrokerNode::kafka).collect(Collectors.joining(","));
        var consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", servers, "group.id", queue),
                new StringDeserializer(),
                new StringDeserializer());
        try {
            consumer.subscribe(List.of(queue));
            while (isOpen) {
                for (var record : consumer.poll(POLL)) {
                    log.run(
                            Task.parse(record.value()),
                            Kind.KAFKA.name(),
                            record.deliveryCount().orElseThrow());
                }
            }
        } finally {
            Thread.interrupted(); // or the consumer's network thread would outlive it
            consumer.close(Duration.ZERO);
        }
    }

    private void workWithConsumer(String queue, GokafkaClient client) throws InterruptedException {
        try (QueueConsumer consumer = client.queueConsumer(QueueConfig.of(queue, queue))) {
            while (isOpen) {
                for (Delivery job : consumer.receive(1, WAIT)) {
                    Task task = Task.parse(Objects.requireNonNull(job.record().valueText()));
                    log.run(task, Kind.QUEUE_CONSUMER.name(), job.count());
                    var _ = job.accept();
                }
            }
        }
    }

    private void workWithReceipts(JobApi api, Kind kind) throws InterruptedException {
        while (isOpen) {
            Optional<JobApi.Held> received = api.receive(WAIT);
            if (received.isPresent()) {
                JobApi.Held job = received.get();
                CountDownLatch done = new CountDownLatch(1);
                var _ = spawn(() -> {
                    while (!done.await(size.lock().toMillis() / 4, TimeUnit.MILLISECONDS)) {
                        api.extend(job);
                    }
                });
                try {
                    log.run(job.task(), kind.name(), job.deliveryCount());
                } finally {
                    done.countDown();
                }
                api.accept(job);
            }
        }
    }

    /** Throws an error, because a wait would take an exception for "not yet". */
    void assertNoneFailed() {
        if (!failures.isEmpty()) {
            throw new AssertionError("a worker has failed", failures.peek());
        }
    }

    /** Whether each kind of worker has finished a job. */
    boolean allKindsWork() {
        return log.runsByKind()
                .keySet()
                .containsAll(Stream.of(Kind.values()).map(Kind::name).toList());
    }

    @Override
    public void close() {
        isOpen = false;
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            http.shutdownNow();
            clients.forEach(GokafkaClient::close);
        }
    }
}

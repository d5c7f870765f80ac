package io.gokafka.distribution;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.RawConnection;
import io.gokafka.kit.process.Ports;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Clients exceed the limits of all ports at once, on a broker with the smallest supported memory limit and otherwise default settings. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class SmallBrokerIT {
    private static final int LIMIT_MIB = 256;

    /** For what the kernel charges besides anonymous memory: page tables, stacks and sockets. */
    private static final int SPARE_MIB = 8;

    private static final int PARTITIONS = 300;
    private static final int ROUNDS = 4;
    private static final short PRODUCE_VERSION = 9;
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final ClientTransportProvider GRPC =
            ServiceLoader.load(ClientTransportProvider.class).findFirst().orElseThrow();

    @TempDir
    private Path directory;

    private final List<AutoCloseable> held = new ArrayList<>();
    private final AtomicLong peakMib = new AtomicLong();

    @Test
    void theBrokerOutlivesAllItsLimitsBeingFull() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, Timing.RELAXED)) {
            String registry = Ports.nextAddress();
            BrokerNode broker = cluster.add("registry-addr=" + registry);
            cluster.add();
            cluster.add();
            cluster.nodes().forEach(node -> node.useEnvironment(Map.of("GOKAFKA_MEMORY", LIMIT_MIB + "m")));
            cluster.startAll();
            Kafka kafka = Kafka.of(cluster);
            String topic = kafka.topic(PARTITIONS);
            try {
                overload(cluster, broker, registry, topic);
            } finally {
                for (AutoCloseable each : held) {
                    each.close();
                }
            }
            cluster.nodes().forEach(cluster::awaitInSync);
            try (var producer = kafka.producer()) {
                IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> producer.send(new ProducerRecord<>(topic, partition, "k", "afterwards")))
                        .toList()
                        .forEach(Kafka::get);
            }
            System.out.println("peak anonymous memory: " + peakMib + " MiB");
            assertTrue(peakMib.get() <= LIMIT_MIB - SPARE_MIB, peakMib + " MiB of anonymous memory");
        }
    }

    private void overload(TestCluster cluster, BrokerNode broker, String registry, String topic) throws Exception {
        List<Integer> led = ledBy(cluster, broker, topic);
        // The working clients connect first, because the ports are full afterwards.
        List<RawConnection> producers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            producers.add(hold(new RawConnection(broker.kafka())));
        }
        ClientTransport client = hold(GRPC.open(Settings.defaults()));
        send(client, broker, 1, _ -> fetch(topic, led.getFirst(), Duration.ZERO))
                .join();
        var viaOthers = hold(Kafka.of(cluster).byteProducer("max.block.ms", 120_000));
        Kafka.get(viaOthers.send(new ProducerRecord<>(topic, led.getFirst(), null, new byte[1])));

        open(broker.kafka(), 3_000, "");
        for (int i = 0; i < 130; i++) {
            var _ = send(hold(GRPC.open(Settings.defaults())), broker, 100, _ -> fetch(topic, led.getLast(), WAIT));
        }
        open(broker.raft(), 300, "");
        for (String http : List.of(broker.http(), registry)) {
            open(http, 600, "GET / HTTP/1.1\r\nCookie: " + "x".repeat(70_000));
        }

        ProduceRequestData large = largeRequest(topic, led.subList(0, 48));
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> loads = new ArrayList<>();
            List<Future<Long>> stored = producers.stream()
                    .map(connection -> threads.submit(() -> produce(connection, large)))
                    .toList();
            loads.addAll(stored);
            loads.add(threads.submit(() ->
                    repeat(() -> send(client, broker, 40, i -> new Produce(topic, led.get(i), Acks.ALL, batch(), WAIT))
                            .join())));
            loads.add(threads.submit(() ->
                    repeat(() -> send(client, broker, 100, i -> fetch(topic, led.get(i % 8), Duration.ZERO))
                            .join())));
            loads.add(threads.submit(() -> IntStream.range(0, PARTITIONS)
                    .filter(partition -> !led.contains(partition))
                    .forEach(partition -> {
                        var _ = viaOthers.send(new ProducerRecord<>(topic, partition, null, new byte[500_000]));
                    })));
            for (int i = 0; i < 10; i++) {
                loads.add(threads.submit(() -> repeat(() -> post(broker.http(), "/api/v1/topics"))));
                loads.add(threads.submit(() -> repeat(() -> post(registry, "/subjects/orders/versions"))));
            }
            Await.until("the loads have ended", Duration.ofMinutes(5), () -> {
                cluster.nodes().forEach(this::measure);
                return loads.stream().allMatch(Future::isDone);
            });
            loads.forEach(Kafka::get);
            assertTrue(stored.stream().mapToLong(Kafka::get).sum() > 0, "oversized requests make progress");
        }
    }

    private static List<Integer> ledBy(TestCluster cluster, BrokerNode broker, String topic) {
        try (Admin admin = Kafka.of(cluster).admin()) {
            return Kafka.describe(admin, topic).partitions().stream()
                    .filter(partition -> partition.replicas().getFirst().port()
                            == HostPort.parse(broker.kafka()).port())
                    .map(partition -> partition.partition())
                    .toList();
        }
    }

    private void measure(BrokerNode node) {
        assertTrue(node.isRunning(), node::logText);
        try (var lines = Files.lines(Path.of("/proc/" + node.pid() + "/status"))) {
            lines.filter(line -> line.startsWith("RssAnon"))
                    .forEach(line ->
                            peakMib.accumulateAndGet(Long.parseLong(line.replaceAll("\\D", "")) >> 10, Math::max));
        } catch (IOException e) {
            throw new AssertionError(node.logText(), e);
        }
    }

    private <T extends AutoCloseable> T hold(T resource) {
        held.add(resource);
        return resource;
    }

    /** Opens connections that stay silent after their first bytes. */
    private void open(String address, int count, String firstBytes) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = hold(connect(address));
            try {
                socket.getOutputStream().write(firstBytes.getBytes(US_ASCII));
            } catch (IOException _) {
                // The port is full.
            }
        }
    }

    private static Socket connect(String address) throws IOException {
        return new Socket(
                HostPort.parse(address).host(), HostPort.parse(address).port());
    }

    private static void repeat(Runnable round) {
        for (int i = 0; i < ROUNDS; i++) {
            round.run();
        }
    }

    /** Sends requests all at once, and completes when each has got a response or been rejected. */
    private static CompletableFuture<Void> send(
            ClientTransport client, BrokerNode broker, int count, IntFunction<Request<?>> request) {
        return CompletableFuture.allOf(IntStream.range(0, count)
                .mapToObj(i -> client.broker(HostPort.parse(broker.grpc()))
                        .submit(request.apply(i), new RequestContext("load", ""))
                        .orTimeout(2 * WAIT.toSeconds(), TimeUnit.SECONDS)
                        .handle((_, _) -> true))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static RecordBatch batch() {
        return RecordBatch.at(records().buffer());
    }

    private static MemoryRecords records() {
        return MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[1_000_000]));
    }

    private static Fetch fetch(String topic, int partition, Duration wait) {
        return new Fetch(List.of(new Fetch.Partition(topic, partition, 0, 16 << 20)), 1, 16 << 20, wait, false);
    }

    /** A valid request with a batch of 1 MB for each partition, as franz-go and sarama build by default. */
    private static ProduceRequestData largeRequest(String topic, List<Integer> partitions) {
        MemoryRecords batch = records();
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs((int) WAIT.toMillis());
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(partitions.stream()
                                .map(partition -> new ProduceRequestData.PartitionProduceData()
                                        .setIndex(partition)
                                        .setRecords(batch))
                                .toList()));
        return request;
    }

    /** Returns how many batches were stored. The broker may disconnect a slow sender, but must not fail a batch for good. */
    private static long produce(RawConnection connection, ProduceRequestData request) {
        long stored = 0;
        try {
            for (int i = 0; i < ROUNDS; i++) {
                var response = new ProduceResponseData(
                        connection.call(ApiKeys.PRODUCE, PRODUCE_VERSION, request), PRODUCE_VERSION);
                for (var partition : response.responses().iterator().next().partitionResponses()) {
                    Errors error = Errors.forCode(partition.errorCode());
                    assertTrue(
                            error == Errors.NONE || error.exception() instanceof RetriableException,
                            partition::toString);
                    stored += error == Errors.NONE ? 1 : 0;
                }
            }
        } catch (IOException _) {
            // A real client would reconnect.
        }
        return stored;
    }

    /** Posts the body that takes the most memory to parse. */
    private static void post(String address, String path) {
        String body = "{\"schema\":[" + "{},".repeat(650_000) + "0]}";
        String request = "POST " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nGokafka-Console: 1\r\nConnection: close\r\n"
                + "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        try (Socket socket = connect(address)) {
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The port is full.
        }
    }
}

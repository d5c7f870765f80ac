package io.gokafka.transport.kafka.real;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.transport.kafka.KafkaTransportProvider;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever retriable error a client with default settings has to wait out, it sends only a few requests per second. */
@NullMarked
@Timeout(300)
@Tag("long")
final class WaitingClientsTest {
    private static final Duration OUTAGE = Duration.ofSeconds(3);

    /** Java's clients back off for 100 ms after some errors of coordinators, and for longer after others. */
    private static final int MAX_REQUESTS = 36;

    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    static Stream<Class<?>> failingRequests() {
        return Stream.of(
                Produce.class,
                InitProducer.class,
                Fetch.class,
                FindCoordinator.class,
                FetchOffsets.class,
                JoinGroup.class,
                GroupHeartbeat.class,
                ShareGroupHeartbeat.class,
                ShareFetch.class);
    }

    @ParameterizedTest
    @MethodSource("failingRequests")
    void aClientThatHasToWaitDoesNotSpin(Class<?> kind) {
        Map<ErrorCode, Integer> counts = new ConcurrentSkipListMap<>();
        try (ExecutorService clients = Executors.newFixedThreadPool(6)) {
            Stream.of(ErrorCode.values())
                    .filter(code -> code.isRetriable() && code != ErrorCode.OUT_OF_ORDER_SEQUENCE)
                    .map(code -> CompletableFuture.runAsync(() -> counts.put(code, countRequests(kind, code)), clients))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertTrue(counts.values().stream().allMatch(count -> count > 0 && count <= MAX_REQUESTS), counts.toString());
    }

    private static int countRequests(Class<?> kind, ErrorCode code) {
        Outage outage = new Outage(new SmallBroker(List.of(TOPIC)), kind, code, new AtomicInteger());
        try (Transport transport = new KafkaTransportProvider()
                .start(new TransportContext(
                        outage,
                        new Settings(Map.of("kafka-addr", "127.0.0.1:0")),
                        4 << 20,
                        outage.broker(),
                        Security.OFF,
                        InstantSource.system()))) {
            outage.broker().listensAt(transport.advertisedAddress());
            use(
                    kind,
                    new HashMap<>(Map.of(
                            "bootstrap.servers", transport.advertisedAddress().toString())));
        } catch (KafkaException | ExecutionException | TimeoutException _) {
            // The outage lasts longer than the client is given.
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return outage.requests().get();
    }

    private static void use(Class<?> kind, Map<String, Object> config)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (kind == Produce.class || kind == InitProducer.class) {
            KafkaProducer<String, String> producer =
                    new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            try {
                producer.send(new ProducerRecord<>(TOPIC, "a")).get(OUTAGE.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                producer.close(Duration.ZERO);
            }
        } else if (kind == ShareGroupHeartbeat.class || kind == ShareFetch.class) {
            config.put("group.id", "workers");
            KafkaShareConsumer<String, String> worker =
                    new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            try {
                worker.subscribe(List.of(TOPIC));
                worker.poll(OUTAGE);
            } finally {
                worker.close(Duration.ZERO);
            }
        } else {
            consume(kind, config);
        }
    }

    private static void consume(Class<?> kind, Map<String, Object> config) {
        if (kind != Fetch.class) {
            config.putAll(Map.of(
                    "group.id", "readers", "group.protocol", kind == GroupHeartbeat.class ? "consumer" : "classic"));
        }
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        try {
            if (kind == Fetch.class || kind == FetchOffsets.class) {
                consumer.assign(List.of(PARTITION));
            } else {
                consumer.subscribe(List.of(TOPIC));
            }
            consumer.poll(OUTAGE);
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    /** A broker at which one kind of request always fails. */
    private record Outage(SmallBroker broker, Class<?> kind, ErrorCode code, AtomicInteger requests)
            implements Requests {
        @Override
        @SuppressWarnings("unchecked") // each request is answered by its kind
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            if (kind.isInstance(request)) {
                requests.incrementAndGet();
                return CompletableFuture.failedFuture(new RequestException(code, "an outage"));
            }
            Optional<Response> ofCoordinator = switch (request) {
                case FindCoordinator _ -> Optional.of(broker.asCoordinator());
                case ShareGroupHeartbeat _ ->
                    Optional.of(new ShareGroupHeartbeat.Result(
                            1, OUTAGE, Optional.of(List.of(new io.gokafka.api.TopicPartition(TOPIC, 0)))));
                default -> Optional.empty();
            };
            return ofCoordinator
                    .map(response -> CompletableFuture.completedFuture((R) response))
                    .orElseGet(() -> broker.submit(request, context));
        }
    }
}

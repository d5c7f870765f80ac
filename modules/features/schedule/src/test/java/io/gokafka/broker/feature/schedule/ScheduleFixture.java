package io.gokafka.broker.feature.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The schedule topic {@link #later} and its {@link #target}. Each test has its own broker, because any ACL changes how
 * the limit of waiting records is shared.
 */
@SuppressWarnings("NullAway.Init") // the fields are set before the tests
abstract class ScheduleFixture {
    static final int MAX_WAITING = 2000;
    static final String PAST = "2020-01-01T00:00:00Z";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AtomicInteger transactions = new AtomicInteger();

    WholeBrokers broker;
    Kernel kernel;

    /** Sees each produce request and each end of a transaction before its handler, and may refuse the request. */
    volatile Consumer<Request<?>> interceptor = _ -> {};

    final String future = Instant.now().plus(Duration.ofDays(3)).toString();
    final String target = "mails";
    final String later = target + ".later";

    @BeforeEach
    void start(@TempDir Path folder) {
        broker = new WholeBrokers(folder).withProbe(context -> {
            context.requests().addCase(Produce.class, this::intercept, (_, _) -> new CompletableFuture<>());
            context.requests().addCase(EndTransaction.class, this::intercept, (_, _) -> new CompletableFuture<>());
        });
        startBroker();
    }

    void restart() {
        broker.stopLast();
        startBroker();
    }

    private void startBroker() {
        broker.ready("node0", "security=allowed", "auto-create-topics=false", "schedule-max-waiting=" + MAX_WAITING);
        kernel = broker.context().kernel();
        Await.until("the feature level", () -> kernel.metadata().image().level().includes(FeatureLevel.REMOVALS));
    }

    private boolean intercept(Request<?> request) {
        interceptor.accept(request);
        return false;
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    /** Runs an action once, before the first matching request. */
    void before(Predicate<Request<?>> matches, Consumer<Request<?>> action) {
        interceptor = request -> {
            if (matches.test(request)) {
                interceptor = _ -> {};
                action.accept(request);
            }
        };
    }

    static boolean isDeliveryTo(String topic, Request<?> request) {
        return request instanceof Produce produce
                && produce.topic().equals(topic)
                && produce.transaction()
                        .filter(ref -> ref.transactionalId().startsWith("gokafka-schedules-"))
                        .isPresent();
    }

    void createBoth(String... settings) {
        createTarget();
        ask(creation(1, settings));
    }

    void createTarget() {
        ask(new CreateTopic(target, 1, 1, Map.of(), false));
    }

    CreateTopic creation(int partitions, String... settings) {
        Map<String, String> configs = new HashMap<>(Map.of("cleanup.policy", "compact", "schedule.target", target));
        Stream.of(settings).map(setting -> setting.split("=", 2)).forEach(pair -> configs.put(pair[0], pair[1]));
        return new CreateTopic(later, partitions, 1, configs, false);
    }

    static AlterTopicConfig setting(String topic, String name, String value) {
        return new AlterTopicConfig(
                topic,
                List.of(new AlterTopicConfig.Change(name, AlterTopicConfig.Operation.SET, Optional.of(value))),
                false,
                false);
    }

    void resume() {
        ask(setting(later, "schedule.paused", "false"));
    }

    static Record at(String time, String key, String value, Header... more) {
        return new Record(
                0,
                0,
                bytes(key),
                bytes(value),
                Stream.concat(Stream.of(Header.of("deliver-at", time)), Stream.of(more))
                        .toList());
    }

    static Record tombstone(String key) {
        return new Record(0, 0, bytes(key), null, List.of());
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    void send(Record... records) {
        ask(produce(0, records));
    }

    Produce produce(int partition, Record... records) {
        return new Produce(later, partition, Acks.ALL, batch(new RecordBatchBuilder(256), records), TIMEOUT);
    }

    /** Writes records in a new transaction. The result commits or aborts that transaction. */
    Consumer<Boolean> sendInTransaction(Record... records) {
        String id = "client" + transactions.incrementAndGet();
        ask(new FindTransactionCoordinator(id));
        InitProducer.Result granted = ask(new InitProducer(
                Optional.of(new InitProducer.Transactional(id, Duration.ofMinutes(5), Optional.empty()))));
        RecordBatchBuilder builder = new RecordBatchBuilder(256)
                .producer(granted.producerId(), granted.producerEpoch(), 0)
                .transactional();
        ask(new Produce(
                later,
                Optional.empty(),
                0,
                Acks.ALL,
                batch(builder, records),
                TIMEOUT,
                Optional.of(new TransactionRef(id, true))));
        return commits -> ask(new EndTransaction(
                id, new ProducerIdentity(granted.producerId(), granted.producerEpoch()), commits, true));
    }

    private static RecordBatch batch(RecordBatchBuilder builder, Record... records) {
        Stream.of(records)
                .forEach(record ->
                        builder.append(System.currentTimeMillis(), record.key(), record.value(), record.headers()));
        return builder.build();
    }

    ListSchedules.Result list() {
        return ask(new ListSchedules(later, 0, 0, 0, 100, Optional.empty()));
    }

    List<String> waitingKeys() {
        return list().schedules().stream()
                .map(each -> new String(each.key(), StandardCharsets.UTF_8))
                .toList();
    }

    Partition partition(String topic) {
        return (Partition) kernel.hosted().find(topic, 0).orElseThrow();
    }

    /** The target's records, aborted records included. */
    List<Record> appended() {
        List<Record> records = new ArrayList<>();
        PartitionReader reader = partition(target).reader();
        try (StoredBatches stored = reader.find(0, Integer.MAX_VALUE, Isolation.READ_UNCOMMITTED);
                LoadedBatches loaded = stored.load(MemoryAccount.HEAP.pooled("test", 1 << 20))) {
            loaded.batches().forEach(batch -> records.addAll(batch.isControl() ? List.of() : batch.records()));
        }
        return records;
    }

    List<String> values() {
        return appended().stream()
                .map(record -> String.valueOf(record.valueText()))
                .toList();
    }

    /** A record that is due now comes after all records of the past. So no further record is on its way. */
    void assertDelivered(String... expected) {
        send(at(Instant.now().toString(), "last", "last"));
        Await.until(
                "the last record",
                () -> values().contains("last") && !waitingKeys().contains("last"));
        assertEquals(Stream.concat(Stream.of(expected), Stream.of("last")).toList(), values());
    }

    <R extends Response> R ask(Request<R> request) {
        return broker.call(request);
    }
}

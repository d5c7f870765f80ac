package io.gokafka.harness.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.Topics;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.client.cluster.Connections;
import io.gokafka.harness.cluster.Credentials;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applications that leave state behind: a random group id at each start, a new producer for each record, a transactional id for each checkpoint as
 * in Flink, and topics that live for a week. Bare requests stand for these clients, whose starts would take most of a run. For one thread.
 */
public final class PassingClients implements AutoCloseable {
    /** The names of the abandoned groups begin so. */
    public static final String GROUP_PREFIX = "cache-";

    private static final int PRICE_PARTITIONS = 10;
    private static final int QUIET_PARTITIONS = 3;
    private static final int AT_ONCE = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<String, String> TIERED = Map.of(
            "remote.storage.enable", "true",
            "local.retention.bytes", "0",
            "retention.ms", Long.toString(Duration.ofDays(20).toMillis()));

    private final Topics topics;
    private final int replicas;
    private final InstantSource clock;
    private final Connections connections;
    private final Caller caller;

    /** Creates the topics. {@code clock} is the brokers' time. */
    public PassingClients(Addresses addresses, Topics topics, InstantSource clock, Random random) {
        this.topics = topics;
        this.clock = clock;
        replicas = Math.min(3, addresses.grpc().size());
        topics.create("prices", PRICE_PARTITIONS, replicas, Map.of());
        topics.create("quiet", QUIET_PARTITIONS, replicas, TIERED);
        topics.create("sessions", 1, replicas, Map.of("cleanup.policy", "compact"));
        ClientTransportProvider provider =
                ServiceLoader.load(ClientTransportProvider.class).findFirst().orElseThrow();
        ClientConfig config =
                ClientConfig.of(addresses.bootstrap(Protocol.GRPC, random)).withOperationTimeout(TIMEOUT);
        connections = new Connections(Credentials.open(provider), "passing");
        Backoff backoff = new Backoff(config.minBackoff(), config.maxBackoff(), random);
        caller = new Caller(
                new Cluster(connections, config.bootstrapServers(), provider.name(), config.requestTimeout(), backoff),
                config.requestTimeout(),
                config.operationTimeout(),
                backoff,
                OperationTimeoutException::new);
    }

    /** The week in which a transactional id of this class was used. */
    public static int weekOf(String transactionalId) {
        return Integer.parseInt(transactionalId.split("-", -1)[1]);
    }

    /** Does a week's work: so many producers, a fifth as many groups, and a tenth as many transactional ids. */
    public void work(int week, int producers) {
        topics.create(topicOf(week), 1, replicas, TIERED);
        write(topicOf(week), 0, "only", new byte[100]);
        repeat(QUIET_PARTITIONS, n -> write("quiet", n, "reading", new byte[100]));
        write("sessions", 0, "session-" + week, new byte[10_000]);
        write("sessions", 0, "session-" + (week - 1), null);
        // A partition remembers 1,000 expired producers. Ten partitions would still be filling after month 2.
        repeat(producers, _ -> write("prices", 0, "price", new byte[100]));
        repeat(Math.ceilDiv(producers, 5), n -> abandonGroup(GROUP_PREFIX + week + "-" + n, n % 4 == 0));
        repeat(Math.ceilDiv(producers, 10), n -> checkpoint("sink-" + week + "-" + n, n));
    }

    /** Deletes the topic that {@link #work} has created in a week. */
    public void deleteTopic(int week) {
        topics.delete(topicOf(week));
    }

    private static String topicOf(int week) {
        return "export-" + week;
    }

    private static void repeat(int times, IntConsumer action) {
        var _ = IntStream.range(0, times)
                .boxed()
                .gather(Gatherers.mapConcurrent(AT_ONCE, n -> {
                    action.accept(n);
                    return n;
                }))
                .toList();
    }

    private void write(String topic, int partition, String key, byte @Nullable [] value) {
        InitProducer.Result producer = caller.ask(new InitProducer());
        RecordBatch batch = batchOf(producer)
                .append(clock.millis(), key.getBytes(UTF_8), value, List.of())
                .build();
        insist(new Produce(topic, partition, Acks.ALL, batch, TIMEOUT));
    }

    private static RecordBatchBuilder batchOf(InitProducer.Result producer) {
        return new RecordBatchBuilder(256).producer(producer.producerId(), producer.producerEpoch(), 0);
    }

    private void abandonGroup(String group, boolean hasMember) {
        Map<TopicPartition, CommittedOffset> offsets = IntStream.range(0, PRICE_PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(n -> new TopicPartition("prices", n), _ -> CommittedOffset.of(1)));
        insist(new CommitOffsets(group, Optional.empty(), offsets));
        if (hasMember) {
            insist(new GroupHeartbeat(
                    group,
                    "member",
                    GroupHeartbeat.JOIN,
                    TIMEOUT,
                    Optional.of(List.of("prices")),
                    Optional.of(List.of())));
            caller.ask(
                    new GroupHeartbeat(
                            group, "member", GroupHeartbeat.LEAVE, TIMEOUT, Optional.empty(), Optional.empty()),
                    failure -> Optional.of(new GroupHeartbeat.Result(GroupHeartbeat.LEAVE, TIMEOUT, Optional.empty()))
                            .filter(_ -> failure.code() == ErrorCode.UNKNOWN_MEMBER));
        }
    }

    /** Every fourth transaction is aborted. */
    private void checkpoint(String id, int number) {
        Await.until("the transaction of " + id + " ends", TIMEOUT, () -> {
            InitProducer.Result producer = caller.ask(
                    new InitProducer(Optional.of(new InitProducer.Transactional(id, TIMEOUT, Optional.empty()))));
            RecordBatch batch = batchOf(producer)
                    .transactional()
                    .append(clock.millis(), null, new byte[100], List.of())
                    .build();
            caller.ask(new Produce(
                    "prices",
                    Optional.empty(),
                    number % PRICE_PARTITIONS,
                    Acks.ALL,
                    batch,
                    TIMEOUT,
                    Optional.of(new TransactionRef(id, true))));
            caller.ask(new EndTransaction(
                    id, new ProducerIdentity(producer.producerId(), producer.producerEpoch()), number % 4 != 0, true));
            return true;
        });
    }

    /** A broker refuses the new time until the other brokers have confirmed the jump of the clocks. */
    private void insist(Request<?> request) {
        Await.until("a broker accepts " + request.getClass().getSimpleName(), TIMEOUT, () -> {
            caller.ask(request);
            return true;
        });
    }

    @Override
    public void close() {
        connections.close();
    }
}

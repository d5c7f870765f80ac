package io.gokafka.broker.feature.schema;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.ReplayLog;
import io.gokafka.broker.state.StateMachine;
import io.gokafka.broker.topic.TopicConfig;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * This broker's replica of {@code __schemas}, with the state machine that replays it.
 *
 * <p>Lifecycle: {@link #open}, {@link Replica#open}, {@link #close}. Threading: thread-safe.
 */
final class RegistryPartition implements HostedPartition, Registry {
    /** All subjects share one ID space, so all decisions are serialized. */
    private static final String KEY = "registry";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final TopicPartition name;
    private final Replica replica;
    private final SchemasState state = new SchemasState();
    private final StateMachine<SchemasState> machine;
    private final PartitionReader reader;
    private volatile SchemasState.Stats stats = new SchemasState.Stats(0, 0, 0, 0);

    private RegistryPartition(TopicPartition name, Replica replica) {
        this.name = name;
        this.replica = replica;
        this.machine =
                StateMachine.start(state, new ReplayLog(replica), InstantSource.system(), "schemas", (replayed, _) -> {
                    replayed.publish();
                    stats = replayed.stats();
                });
        this.reader = new PartitionReader(replica);
        replica.addListener(machine);
    }

    /** Opens the store and restores the state from its snapshot. Blocks. Leaves the store closed if it throws. */
    static RegistryPartition open(TopicPartition name, LogId id, Storage storage, LogConfig config) {
        ReplicaStore store = storage.open(id, config);
        try {
            return new RegistryPartition(name, Replica.create(id, store));
        } catch (RuntimeException e) {
            store.close(); // so that a corrupt store can be quarantined
            throw e;
        }
    }

    /** This broker's replica, if it has one. */
    static Optional<RegistryPartition> in(LocalPartitions hosted) {
        return hosted.find(SchemasState.TOPIC, 0)
                .filter(RegistryPartition.class::isInstance)
                .map(RegistryPartition.class::cast);
    }

    /** Looks up a schema in what this replica has replayed. Never waits. */
    Optional<DescribeSchema.Result> known(SchemaKey key) {
        return state.published(key);
    }

    SchemasState.Stats stats() {
        return stats;
    }

    @Override
    public <T> T read(Function<SchemasState, T> query) throws InterruptedException {
        return await(machine.readConfirmed(query), ErrorCode.TIMEOUT);
    }

    @Override
    public <T> T decide(Function<SchemasState, Decision<T>> operation) throws InterruptedException {
        return await(machine.decide(KEY, operation), ErrorCode.INDETERMINATE);
    }

    @Override
    public String revision() {
        return replica.id().value() + " " + replica.role().term() + " " + reader.highWatermark();
    }

    /** Waits for a state machine's response. A request that has not started by the timeout never starts. */
    static <T> T await(CompletableFuture<T> response, ErrorCode whenLate) throws InterruptedException {
        try {
            return response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException rejected
                    ? rejected
                    : new RequestException(ErrorCode.INTERNAL, "the schema registry failed: " + e.getCause());
        } catch (TimeoutException _) {
            throw new RequestException(
                    whenLate,
                    "a majority of the registry's replicas did not respond within " + TIMEOUT.toSeconds()
                            + " s; try again");
        } finally {
            response.cancel(false);
        }
    }

    @Override
    public TopicPartition name() {
        return name;
    }

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public PartitionReader reader() {
        return reader;
    }

    @Override
    public void reconfigure(TopicConfig config) {
        // The state machine decides what the log retains, so topic settings do not apply.
    }

    @Override
    public void close() {
        try {
            machine.close();
        } finally {
            replica.close();
        }
    }
}

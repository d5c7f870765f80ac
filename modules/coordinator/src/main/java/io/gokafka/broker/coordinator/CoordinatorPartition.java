package io.gokafka.broker.coordinator;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.state.ReplayLog;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateMachine;
import io.gokafka.broker.thread.Loop;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One partition of a coordinator's topic on this broker: the replica, the state machine that replays its log, and the {@link Coordinator}.
 *
 * <p>Lifecycle: {@link #open}, {@link Replica#open}, {@link #close}. Threading: thread-safe.
 *
 * @param <C> the coordinator type
 */
public final class CoordinatorPartition<C extends Coordinator> implements HostedPartition {
    /** Kept small, because fetch responses for this partition are built in memory. */
    private static final int MAX_FETCH_BYTES = 256 << 10;

    private static final MemoryBudget READS =
            MemoryAccount.HEAP.pooled("internal-topics", MemoryAccount.HEAP.partOfHeap(128));
    private static final MemoryBudget RESPONSES =
            MemoryAccount.HEAP.pooled("internal-topics", MemoryAccount.HEAP.partOfHeap(32));

    private final TopicPartition name;
    private final Replica replica;
    private final StateMachine<?> machine;
    private final ReplicatedState state;
    private final C coordinator;
    private final PartitionReader reader;
    private volatile boolean closed;

    private <S extends ReplicatedState> CoordinatorPartition(
            CoordinatorType<S, C> type, S state, TopicPartition name, Replica replica, Loop.Driver driver) {
        this.state = state;
        this.name = name;
        this.replica = replica;
        StateMachine<S> started = StateMachine.start(
                state, new ReplayLog(replica), type.clock(), type.name() + "-" + name, (_, _) -> {}, driver);
        this.machine = started;
        this.coordinator = type.newCoordinator().apply(new CoordinatorContext<>(name, started, this::leaderTerm));
        this.reader = new PartitionReader(replica);
        replica.addListener(machine);
        replica.addRoleListener(role -> coordinator.onLeadership(role instanceof Role.Leader));
    }

    /**
     * Opens the partition's store and restores the state from its snapshot. Blocks.
     *
     * @throws RuntimeException if the store or the snapshot cannot be read, in which case the store is closed
     */
    public static <S extends ReplicatedState, C extends Coordinator> CoordinatorPartition<C> open(
            CoordinatorType<S, C> type, TopicPartition name, LogId id, Storage storage, LogConfig config) {
        return open(type, name, id, storage, config, Loop.Driver.THREADS);
    }

    /** Opens the partition with a driver that decides which thread owns the state. */
    public static <S extends ReplicatedState, C extends Coordinator> CoordinatorPartition<C> open(
            CoordinatorType<S, C> type,
            TopicPartition name,
            LogId id,
            Storage storage,
            LogConfig config,
            Loop.Driver driver) {
        ReplicaStore store = storage.open(id, config);
        S state = type.newState().get();
        try {
            return new CoordinatorPartition<>(type, state, name, Replica.create(id, store), driver);
        } catch (RuntimeException e) {
            release(state);
            store.close(); // so that a corrupt store can be quarantined
            throw e;
        }
    }

    private long leaderTerm() {
        long term = replica.role().term();
        return !closed && replica.isLeader() ? term : 0;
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
    public LogSlice fetch(long offset, int maxBytes, Isolation isolation) {
        // A fetch holds the responses for many partitions, so it must not wait for memory. The consumer will fetch
        // again.
        long room = Math.min(MAX_FETCH_BYTES, RESPONSES.available() / 4);
        if (room <= 0) {
            return LogSlice.EMPTY;
        }
        try (StoredBatches stored = reader.find(offset, (int) Math.min(maxBytes, room), isolation);
                LoadedBatches loaded = stored.load(READS)) {
            List<RecordBatch> batches = new ArrayList<>();
            loaded.batches().forEach(batch -> batches.add(coordinator.forConsumers(batch)));
            ByteBuffer all = ByteBuffer.allocate(
                    batches.stream().mapToInt(RecordBatch::sizeInBytes).sum());
            batches.forEach(batch -> all.put(batch.buffer()));
            return new ReservedSlice(LogSlice.of(all.flip()), RESPONSES.forceReserve(all.capacity()));
        }
    }

    /** The coordinator, whether or not the replica is the leader. */
    public C coordinator() {
        return coordinator;
    }

    @Override
    public void reconfigure(TopicConfig config) {
        // The state machine decides what the log retains, so topic settings do not apply.
    }

    @Override
    public CompletableFuture<Void> endTransaction(TransactionMarker marker) {
        return coordinator instanceof Coordinator.Transactional transactional
                ? transactional.endTransaction(marker)
                : HostedPartition.super.endTransaction(marker);
    }

    @Override
    public void close() {
        closed = true;
        try {
            machine.close();
            coordinator.onLeadership(false); // otherwise parked requests would wait forever
        } finally {
            release(state);
            replica.close();
        }
    }

    private static void release(ReplicatedState state) {
        if (state instanceof BudgetedState budgeted) {
            budgeted.memory().close();
        }
    }
}

package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.ForwardingPartitionLog;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.consensus.stack.JGroupsSettings;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.GroupLoop;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.tck.consensus.RecordingListener;
import io.gokafka.tck.consensus.TestCluster;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.raft.InstallSnapshotRequest;

/** A replica of the plugin. Its clock stands still, so only the test's messages make it act. */
final class GuardedLibrary extends Subject implements Network, Timers {
    final ReplicaStore store = new InMemoryStorageProvider()
            .open(new StorageContext(Path.of("a"), Settings.defaults(), Clock.systemUTC()))
            .open(TestCluster.GROUP, new LogConfig(1 << 20, Duration.ofDays(1)));
    final RecordingListener listener = new RecordingListener();
    volatile Runnable beforeSync = () -> {};
    volatile Runnable afterSync = () -> {};
    volatile long lastTermOfCluster;

    private final List<BrokerId> voters;
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private volatile Map<BrokerId, Address> reachable = Map.of();
    private final Executor executor = task -> threads.add(Thread.ofVirtual().start(task));
    private final GroupLoop loop = new GroupLoop(executor, this);
    private final Queue<Runnable> timers = new ConcurrentLinkedQueue<>();
    private LibraryReplica replica;

    /** Runs the reads for lagging followers. */
    volatile Executor reads = executor;

    /** Memory is short once followers hold more than 64 MiB. */
    final CatchUpBudget budget = new CatchUpBudget(CatchUpBudget.BYTES, 64 << 20);

    /** A replica that has a stored vote. */
    GuardedLibrary() {
        this(new Vote(0, Optional.of(VOTERS.get(1))));
    }

    GuardedLibrary(Vote stored) {
        this(stored, VOTERS);
    }

    /** The other brokers of A, B and C can be reached, but are no voters. */
    GuardedLibrary(Vote stored, List<BrokerId> voters) {
        this.voters = voters;
        store.votes().store(stored);
        replica = open();
        view(A, B, C);
        settle();
    }

    private LibraryReplica open() {
        PartitionLog watched = new ForwardingPartitionLog(store.log()) {
            @Override
            public LogBounds append(long firstIndex, List<ByteBuffer> batches) {
                beforeAppend.run();
                return super.append(firstIndex, batches);
            }

            @Override
            public long sync() {
                beforeSync.run();
                long durable = super.sync();
                afterSync.run();
                return durable;
            }
        };
        GroupSpec spec = new GroupSpec(TestCluster.GROUP, voters, () -> false, () -> lastTermOfCluster, false);
        ReplicaOptions options = new ReplicaOptions(
                VOTERS.getFirst(),
                spec,
                SimpleReplicaStore.withLog(store, watched),
                listener,
                Durability.SYNC,
                JGroupsSettings.of(Settings.defaults()).raft(),
                this,
                loop,
                loop::sync,
                task -> reads.execute(task),
                budget,
                new ElectionRate(0));
        return new LibraryReplica(options, this, () -> {});
    }

    LibraryReplica replica() {
        return replica;
    }

    /** For a thread that holds up a sync: waits until the posted messages have had their effect. */
    void awaitMailbox() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.execute(() -> done.complete(null));
        done.join();
    }

    /** Closes the replica, and opens it again under the same address. */
    void reopen() {
        replica.close();
        replica = open();
        view(A, B, C);
        settle();
    }

    @Override
    void post(Message message) {
        replica.received(RaftIds.brokerOf(message.getSrc()).orElseThrow(), message);
    }

    @Override
    void view(Address... members) {
        Map<BrokerId, Address> now = new HashMap<>();
        List.of(members).forEach(member -> now.put(RaftIds.brokerOf(member).orElseThrow(), member));
        reachable = now;
        replica.viewChanged();
    }

    @Override
    void settle() {
        try {
            for (Thread next = threads.poll(); next != null; next = threads.poll()) {
                next.join();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    void organize() {
        settle();
        for (Address other : reachable.values()) {
            if (!other.equals(A)) {
                post(new Note.Standing(1, false, Optional.empty(), true, false, false, 0, List.of()).on(sentBy(other)));
            }
        }
        settle();
    }

    @Override
    void propose() {
        propose(Batches.of(0, "value"));
    }

    void propose(ByteBuffer batch) {
        var _ = replica.propose(RecordBatch.at(batch));
        settle();
    }

    @Override
    CompletableFuture<?> read() {
        CompletableFuture<Long> read = replica.readBarrier();
        settle();
        return read;
    }

    @Override
    Message snapshot(long index) {
        return new SnapshotPayload(index, new Snapshot(index, 1, index, VOTERS, new byte[0]))
                .toMessage()
                .setSrc(B)
                .putHeader(GuardedRaft.ID, new InstallSnapshotRequest(1, B, index, 1));
    }

    @Override
    long commitIndex() {
        return replica.status().commitIndex();
    }

    @Override
    long lastIndex() {
        return store.log().bounds().lastIndex();
    }

    @Override
    boolean leads() {
        return replica.status().isLeader();
    }

    @Override
    public void close() {
        replica.close();
    }

    @Override
    public Set<BrokerId> reachable() {
        return reachable.keySet();
    }

    @Override
    public Optional<Address> addressOf(BrokerId broker) {
        return Optional.ofNullable(reachable.get(broker));
    }

    @Override
    public void send(Message message) {
        sending(message);
    }

    @Override
    public long nanos() {
        return 1;
    }

    @Override
    public long wallMillis() {
        return Batches.TIME;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        timers.add(task);
    }

    /** Fires the timers that are set, though the clock stands still. */
    void tick() {
        for (int left = timers.size(); left > 0; left--) {
            timers.remove().run();
        }
        settle();
    }
}

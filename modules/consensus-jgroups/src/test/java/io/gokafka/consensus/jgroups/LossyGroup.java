package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.GroupLoop;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.tck.consensus.RecordingListener;
import io.gokafka.tck.consensus.TestCluster;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.util.Util;

/** One group on five brokers, on a network that loses, repeats and reorders messages. Time runs ten times as fast. For one test thread. */
final class LossyGroup implements Timers, AutoCloseable {
    static final List<BrokerId> BROKERS = TestCluster.ids(5);
    private static final int SPEED = 10;

    /** One life of a broker. */
    final class Node implements Network {
        final BrokerId id;
        final Path disk;
        final Address address;
        final ReplicaStore store;
        final RecordingListener listener = new RecordingListener();
        final LibraryReplica replica;
        volatile Map<BrokerId, Address> view = Map.of();

        Node(BrokerId id, Path disk) {
            this.id = id;
            this.disk = disk;
            address = RaftIds.newAddress(id);
            store = storage.open(new StorageContext(disk, Settings.defaults(), Clock.systemUTC()))
                    .open(TestCluster.GROUP, new LogConfig(1 << 20, Duration.ofDays(1)));
            RaftSettings settings = new RaftSettings(
                    300,
                    2_000,
                    1 << 20,
                    Duration.ZERO,
                    Duration.ofMillis(100),
                    true,
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(10));
            Executor threads = Thread::startVirtualThread;
            GroupLoop loop = new GroupLoop(threads, LossyGroup.this);
            ReplicaOptions options = new ReplicaOptions(
                    id,
                    new GroupSpec(TestCluster.GROUP, TestCluster.ids(3), () -> !begun, () -> 0, false),
                    store,
                    listener,
                    Durability.SYNC,
                    settings,
                    LossyGroup.this,
                    loop,
                    loop::sync,
                    threads,
                    new CatchUpBudget(CatchUpBudget.BYTES),
                    new ElectionRate(nanos()));
            replica = new LibraryReplica(options, this, () -> {});
        }

        @Override
        public Set<BrokerId> reachable() {
            return view.keySet();
        }

        @Override
        public Optional<Address> addressOf(BrokerId broker) {
            return Optional.ofNullable(view.get(broker));
        }

        @Override
        public void send(Message message) {
            if (nodes.get(id) != this) {
                return; // the broker is stopped
            }
            double chance = random.nextDouble();
            int copies = !lossy || chance > 0.1 ? 1 : chance > 0.05 ? 2 : 0;
            for (int i = 0; i < copies; i++) {
                Message copy = overTheWire(message).setSrc(address);
                long delay = lossy && random.nextInt(10) == 0 ? random.nextInt(1_500) : 0;
                after(latency.plusMillis(delay), () -> deliver(copy));
            }
        }

        private void deliver(Message message) {
            Node to = nodes.get(RaftIds.brokerOf(message.getDest()).orElseThrow());
            if (to != null && to.address.equals(message.getDest()) && address.equals(to.view.get(id))) {
                to.replica.received(id, message);
            }
        }
    }

    /** All lives so far. */
    final List<Node> lives = new ArrayList<>();

    volatile boolean lossy = true;
    volatile boolean begun;
    volatile Duration latency = Duration.ZERO;

    private final Map<BrokerId, Node> nodes = new ConcurrentHashMap<>();
    private final InMemoryStorageProvider storage = new InMemoryStorageProvider();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
    private final Random random;
    private Set<BrokerId> cutOff = Set.of();

    LossyGroup(long seed) {
        random = new Random(seed);
        BROKERS.forEach(id -> start(id, Path.of(id.value())));
        var _ = timer.scheduleWithFixedDelay(
                () -> nodes.values().forEach(node -> node.replica.housekeep(true)), 200, 200, TimeUnit.MILLISECONDS);
    }

    private static Message overTheWire(Message message) {
        try {
            var bytes = Util.messageToBuffer(message);
            return Util.messageFromBuffer(bytes.getArray(), bytes.getOffset(), bytes.getLength());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    Node node(BrokerId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    List<Node> nodes() {
        return BROKERS.stream().map(this::node).toList();
    }

    private void start(BrokerId id, Path disk) {
        Node node = new Node(id, disk);
        lives.add(node);
        nodes.put(id, node);
        cutOff(cutOff);
    }

    /** Stops a broker without a word to the others, and starts the broker again with what was synced, or with an empty disk. */
    void restart(BrokerId id, boolean keepsDisk) {
        Node old = Objects.requireNonNull(nodes.remove(id));
        Path disk = Path.of(id + "-" + lives.size());
        old.replica.close();
        if (keepsDisk) {
            storage.copyDurable(old.disk, disk);
        }
        start(id, disk);
    }

    /** These brokers see only each other. A broker may learn of that late. */
    void cutOff(Set<BrokerId> brokers) {
        cutOff = brokers;
        for (Node node : nodes.values()) {
            Map<BrokerId, Address> view = new HashMap<>();
            nodes.values().stream()
                    .filter(other -> brokers.contains(other.id) == brokers.contains(node.id))
                    .forEach(other -> view.put(other.id, other.address));
            if (!lossy || node.view.isEmpty() || random.nextInt(5) > 0) {
                node.view = view;
                node.replica.viewChanged();
            }
        }
    }

    @Override
    public long nanos() {
        return System.nanoTime() * SPEED;
    }

    @Override
    public long wallMillis() {
        return Batches.TIME;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        var _ = timer.schedule(task, delay.toNanos() / SPEED, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        nodes.values().forEach(node -> node.replica.close());
        timer.shutdownNow();
    }
}

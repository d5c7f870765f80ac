package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.Throttles;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.replica.BrokerHealth;
import io.gokafka.raft.replica.BrokerThrottle;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.tck.consensus.RecordingListener;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Groups on brokers with throttles, in simulated time. The network takes a millisecond; disks and processors take no time. */
final class Copies implements Timers {
    private static final Duration LATENCY = Duration.ofMillis(1);
    private static final Duration STEP = Duration.ofMillis(50);

    private record Event(long at, long order, Runnable task) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final Map<BrokerId, BrokerThrottle> brokers = new HashMap<>();
    private Throttles throttles = Throttles.NONE;
    private long now;
    private long order;

    /** Gives all brokers these limits. */
    void throttle(Throttles wanted) {
        throttles = wanted;
        brokers.values().forEach(broker -> broker.set(wanted));
    }

    /** A group that its first voter leads. */
    Group group(String name, BrokerId... voters) {
        return new Group(new LogId(name), List.of(voters));
    }

    void pass(Duration time) {
        long until = now + time.toNanos();
        while (!events.isEmpty() && events.element().at() <= until) {
            Event event = events.remove();
            now = event.at();
            event.task().run();
        }
        now = until;
    }

    /** Lets time go by until a condition holds, and returns the seconds. The condition is asked 20 times a second. */
    double secondsUntil(BooleanSupplier condition) {
        long start = now;
        while (!condition.getAsBoolean()) {
            if (now - start > Duration.ofMinutes(3).toNanos()) {
                throw new AssertionError("the condition does not hold after three minutes");
            }
            pass(STEP);
        }
        return (now - start) / 1e9;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return Batches.TIME;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        events.add(new Event(now + delay.toNanos(), order++, task));
    }

    private void soon(Runnable task) {
        after(Duration.ZERO, task);
    }

    private BrokerThrottle throttleOf(BrokerId id) {
        BrokerThrottle broker = brokers.computeIfAbsent(id, _ -> new BrokerThrottle(id, this));
        broker.set(throttles);
        return broker;
    }

    final class Group {
        private final LogId id;
        private final List<BrokerId> voters;
        private final Map<BrokerId, Member> members = new LinkedHashMap<>();
        private final Map<BrokerId, Object> view = new LinkedHashMap<>();

        private Group(LogId id, List<BrokerId> voters) {
            this.id = id;
            this.voters = voters;
            voters.forEach(voter -> members.put(voter, new Member(this, voter)));
            voters.forEach(this::connect);
            leader().peersChanged(Map.copyOf(view), leader()::startElection);
            secondsUntil(() -> leader().status().commitIndex() > 0);
            pass(STEP);
        }

        RaftReplica leader() {
            return member(voters.getFirst()).replica;
        }

        RecordingListener listenerOf(BrokerId broker) {
            return member(broker).listener;
        }

        /** Proposes batches; they are appended when time goes by. */
        Group write(int batches, int bytesEach) {
            for (int i = 0; i < batches; i++) {
                var _ = leader().propose(RecordBatch.at(Batches.ofSize(0, bytesEach)));
                pass(Duration.ZERO);
            }
            return this;
        }

        /** Opens an empty replica on a broker: a learner, or a voter that has lost its disk. */
        Group openEmpty(BrokerId broker) {
            pass(STEP);
            members.put(broker, new Member(this, broker));
            connect(broker);
            return this;
        }

        void connect(BrokerId broker) {
            view.put(broker, new Object());
            showView();
        }

        void disconnect(BrokerId broker) {
            view.remove(broker);
            showView();
        }

        private void showView() {
            Map<BrokerId, Object> shown = new LinkedHashMap<>(view);
            shown.keySet().forEach(broker -> member(broker).replica.peersChanged(shown, () -> {}));
        }

        long bytesOn(BrokerId broker) {
            return member(broker).store.log().sizeInBytes();
        }

        boolean isCompleteOn(BrokerId broker) {
            return bytesOn(broker) >= bytesOn(voters.getFirst());
        }

        private Member member(BrokerId broker) {
            return Objects.requireNonNull(members.get(broker));
        }
    }

    private final class Member implements GroupTransport {
        private final Group group;
        private final BrokerId self;
        private final RecordingListener listener = new RecordingListener();
        private final ReplicaStore store;
        private final RaftReplica replica;

        Member(Group group, BrokerId self) {
            this.group = group;
            this.self = self;
            store = new InMemoryStorageProvider()
                    .open(new StorageContext(Path.of("copies"), Settings.defaults(), Clock.systemUTC()))
                    .open(group.id, LogConfig.DEFAULT);
            ReplicaOptions options = new ReplicaOptions(
                    self,
                    new GroupSpec(group.id, group.voters, () -> true, () -> 0, true),
                    store,
                    listener,
                    Durability.SYNC,
                    new RaftSettings.Keys("").read(Settings.defaults()),
                    Copies.this,
                    Copies.this::soon,
                    Copies.this::soon,
                    Copies.this::soon,
                    new CatchUpBudget(CatchUpBudget.BYTES),
                    new ElectionRate(now),
                    throttleOf(self),
                    new AnswerTimes(),
                    BrokerHealth.UNWATCHED);
            replica = new RaftReplica(options, this, () -> {});
        }

        @Override
        public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
            ByteBuffer copy = ByteBuffer.wrap(Arrays.copyOfRange(payload, offset, offset + length));
            if (group.view.containsKey(self) && group.view.containsKey(to)) {
                after(LATENCY, () -> group.member(to).replica.received(self, message, copy));
            }
        }

        @Override
        public Collection<BrokerId> reachable() {
            return group.view.keySet();
        }

        @Override
        public void replicas(List<BrokerId> shown) {
            // the test decides who is reached
        }

        @Override
        public void leaderIs(Optional<BrokerId> leader) {
            // no view to judge
        }
    }
}

package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.builtin.ViewDecision.Member;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.raft.rules.GroupView;
import io.gokafka.tck.consensus.RecordingListener;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Many groups on three brokers that share one slow disk and a little processor time. The clock is simulated: the same groups take the same time on
 * any machine.
 */
final class Crowd {
    static final List<BrokerId> BROKERS = List.of(new BrokerId("a"), new BrokerId("b"), new BrokerId("c"));
    private static final long CORES = 2;
    private static final long LATENCY_NANOS = 100_000;

    private record Event(long at, long order, Runnable task) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Set<BrokerId> up = new LinkedHashSet<>(BROKERS);
    private final List<Map<BrokerId, Seat>> groups = new ArrayList<>();
    private final Map<BrokerId, ElectionRate> rates = new HashMap<>();
    private final long syncNanos;
    private final long taskNanos;
    private long now;
    private long order;
    private long busyUntil;
    private long diskFreeAt;
    private int votes;
    private int questions;

    /**
     * @param sync what the disk needs for all that many write at the same time
     * @param task what a core needs each time that a group is woken
     */
    Crowd(Duration sync, Duration task) {
        syncNanos = sync.toNanos();
        taskNanos = task.toNanos();
    }

    /** Creates groups; each broker opens them one after the other, some brokers more quickly than others. */
    Crowd open(int count, Duration each) {
        for (int g = 0; g < count; g++) {
            Map<BrokerId, Seat> group = new LinkedHashMap<>();
            groups.add(group);
            LogId id = new LogId("g" + g);
            List<BrokerId> voters = List.of(BROKERS.get(g % 3), BROKERS.get((g + 1) % 3), BROKERS.get((g + 2) % 3));
            for (int b = 0; b < 3; b++) {
                BrokerId broker = BROKERS.get(b);
                long at = g * each.toNanos() * (10 + b) / 10;
                at(at, () -> group.put(broker, new Seat(id, broker, voters, group)));
            }
        }
        return this;
    }

    /** Ends a broker; the others notice soon. */
    void kill(BrokerId broker) {
        up.remove(broker);
        groups.forEach(group -> group.remove(broker));
        at(now + 100_000_000, () -> groups.forEach(group -> group.values().forEach(Seat::look)));
    }

    /** Lets time go by until all groups have a leader that can commit; returns how much did. */
    Duration untilAllAreLed(Duration atMost) {
        long start = now;
        long next = 0;
        while (now - start < atMost.toNanos() && !events.isEmpty()) {
            Event event = events.remove();
            now = Math.max(now, event.at());
            event.task().run();
            if (now >= next) {
                next = now + 10_000_000;
                if (led() == groups.size()) {
                    return Duration.ofNanos(now - start);
                }
            }
        }
        throw new AssertionError(led() + " of " + groups.size() + " groups have a leader after " + atMost);
    }

    /** Lets time go by. */
    void pass(Duration time) {
        long until = now + time.toNanos();
        while (!events.isEmpty() && events.peek().at() <= until) {
            Event event = events.remove();
            now = Math.max(now, event.at());
            event.task().run();
        }
        now = until;
    }

    /** How many votes were stored since this was last asked. */
    int takeVotes() {
        int taken = votes;
        votes = 0;
        return taken;
    }

    /** How many requests for votes and pre-votes were sent since this was last asked. */
    int takeQuestions() {
        int taken = questions;
        questions = 0;
        return taken;
    }

    private long led() {
        return groups.stream()
                .filter(group -> group.values().stream().anyMatch(Seat::leads))
                .count();
    }

    private void at(long when, Runnable task) {
        events.add(new Event(Math.max(now, when), order++, task));
    }

    /** When something ends that begins now and needs a group. */
    private long compute() {
        busyUntil = Math.max(busyUntil, now) + taskNanos / CORES;
        return busyUntil;
    }

    /** When a sync ends that begins now: with all others that wait for the disk. */
    private long sync() {
        if (diskFreeAt <= now) {
            diskFreeAt = now + syncNanos;
            return diskFreeAt;
        }
        return diskFreeAt + syncNanos;
    }

    private final class Seat implements GroupTransport, Timers {
        private final BrokerId self;
        private final Map<BrokerId, Seat> group;
        private final RecordingListener listener = new RecordingListener();
        private final RaftReplica replica;
        private List<BrokerId> replicas;
        private Optional<List<Member>> judged = Optional.empty();
        private Optional<Object> leader = Optional.empty();
        /** It waits for the disk until then. */
        private long blockedUntil;

        Seat(LogId id, BrokerId self, List<BrokerId> voters, Map<BrokerId, Seat> group) {
            this.self = self;
            this.group = group;
            this.replicas = voters;
            Storage storage = new InMemoryStorageProvider()
                    .open(new StorageContext(Path.of("crowd"), Settings.defaults(), Clock.systemUTC()));
            WatchedStore store = new WatchedStore(storage.open(id, LogConfig.DEFAULT));
            store.whenAVoteIsStored(this::voted);
            ReplicaOptions options = new ReplicaOptions(
                    self,
                    new GroupSpec(id, voters, () -> true, () -> 0, false),
                    store,
                    listener,
                    Durability.SYNC,
                    new RaftSettings.Keys("").read(new Settings(Map.of())),
                    this,
                    this::execute,
                    task -> at(sync(), task),
                    this::execute,
                    new CatchUpBudget(CatchUpBudget.BYTES),
                    rates.computeIfAbsent(self, _ -> new ElectionRate(now)));
            replica = new RaftReplica(options, this, () -> {});
            look();
        }

        private void execute(Runnable task) {
            at(Math.max(compute(), blockedUntil), task);
        }

        private void voted() {
            votes++;
            blockedUntil = Math.max(blockedUntil, sync() + syncNanos); // the file, and its name
        }

        boolean leads() {
            return replica.status().isLeader() && replica.status().commitIndex() > 0;
        }

        void look() {
            List<Member> members = GroupView.members(replicas, self, up::contains).stream()
                    .map(b -> new Member(b, b))
                    .toList();
            Map<BrokerId, Object> incarnations = new LinkedHashMap<>();
            members.forEach(m -> incarnations.put(m.broker(), m.incarnation()));
            replica.peersChanged(incarnations, () -> judge(members));
        }

        private void judge(List<Member> members) {
            Optional<List<Member>> before = judged;
            judged = Optional.of(members);
            switch (ViewDecision.of(
                    before, members, new ViewDecision.Observer(self, replica.voters(), replica.leads(), leader))) {
                case ELECT -> replica.startElection();
                case MAJORITY_LOST -> replica.majorityLost();
                case NOTHING -> {}
            }
        }

        @Override
        public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
            questions += message instanceof RaftMessage.VoteRequest ? 1 : 0;
            byte[] copy = new byte[length];
            System.arraycopy(payload, offset, copy, 0, length);
            at(
                    Math.max(now, blockedUntil) + LATENCY_NANOS,
                    () -> Optional.ofNullable(group.get(to))
                            .ifPresent(other -> other.replica.received(self, message, ByteBuffer.wrap(copy))));
        }

        @Override
        public Collection<BrokerId> reachable() {
            return up;
        }

        @Override
        public void replicas(List<BrokerId> shown) {
            replicas = shown;
        }

        @Override
        public void leaderIs(Optional<BrokerId> now) {
            leader = now.map(b -> b);
        }

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public long wallMillis() {
            return now / 1_000_000;
        }

        @Override
        public void after(Duration delay, Runnable task) {
            at(now + delay.toNanos(), () -> {
                if (up.contains(self)) {
                    task.run();
                }
            });
        }
    }
}

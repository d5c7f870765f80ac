package io.gokafka.raft.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.message.VotersValue;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.replica.BrokerHealth;
import io.gokafka.raft.replica.BrokerThrottle;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import io.gokafka.tck.consensus.RecordingListener;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * One replica on a bench: the network, the clock and the threads are the test's. Nothing runs but what {@link #run} runs, in a
 * fixed order.
 */
final class Bench implements GroupTransport, Timers, BrokerHealth {
    static final BrokerId ME = new BrokerId("me");
    static final BrokerId B = new BrokerId("b");
    static final BrokerId C = new BrokerId("c");
    static final LogId GROUP = new LogId("g");

    /** The first that a {@link #voter} leads. */
    static final long TERM = 2;

    record Sent(BrokerId to, RaftMessage message, ByteBuffer payload) {}

    private record Alarm(long at, long order, Runnable task) implements Comparable<Alarm> {
        @Override
        public int compareTo(Alarm other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    final WatchedStore store = new WatchedStore(new InMemoryStorageProvider()
            .open(new StorageContext(Path.of("bench"), Settings.defaults(), Clock.systemUTC()))
            .open(GROUP, LogConfig.DEFAULT));
    final RecordingListener listener = new RecordingListener();
    final List<Sent> sent = new ArrayList<>();
    private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>();
    private final List<BrokerId> voters;
    private final Map<String, String> settings;
    private boolean mayBeNew = true;
    private boolean promptCommits = true;
    private CatchUpBudget catchUp = new CatchUpBudget(CatchUpBudget.BYTES);
    private Optional<RaftReplica> replica = Optional.empty();
    List<BrokerId> shown = List.of();
    List<BrokerId> reachable = List.of(ME);
    long lastTerm;
    boolean hasSlowDisk;

    /** How often a timer has given the group's thread something to do. */
    int woken;

    private long now;
    private long order;

    Bench(Map<String, String> settings, BrokerId... voters) {
        this.voters = List.of(voters);
        this.settings = settings;
    }

    /** A voter of {me, b, c} that has voted before. */
    static Bench voter() {
        Bench bench = new Bench(Map.of(), ME, B, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        return bench;
    }

    /** A leader whose followers have everything. */
    static Bench leading() {
        Bench bench = Bench.voter().lead();
        assertInstanceOf(Role.Leader.class, bench.replica().status().role());
        bench.arrives(B, ack(2, 1)).arrives(C, ack(2, 1)).run();
        assertEquals(1, bench.replica().status().commitIndex());
        bench.sent.clear();
        bench.store.forget();
        return bench;
    }

    /** What a voter says that has everything up to an index. */
    static RaftMessage.AppendAck ack(long seq, long match) {
        return new RaftMessage.AppendAck(TERM, seq, match, true);
    }

    /** The broker knows that the group has begun. */
    Bench notNew() {
        mayBeNew = false;
        return this;
    }

    /** Followers need not learn at once what is committed. */
    Bench notPrompt() {
        promptCommits = false;
        return this;
    }

    /** The broker has other groups, too. */
    Bench sharing(CatchUpBudget budget) {
        catchUp = budget;
        return this;
    }

    Bench open() {
        ReplicaOptions options = new ReplicaOptions(
                ME,
                new GroupSpec(GROUP, voters, () -> mayBeNew, () -> lastTerm, promptCommits),
                store,
                listener,
                Durability.SYNC,
                new RaftSettings.Keys("").read(new Settings(settings)),
                this,
                work::add,
                work::add,
                work::add,
                catchUp,
                new ElectionRate(now),
                new BrokerThrottle(ME, this),
                new AnswerTimes(),
                this);
        replica = Optional.of(new RaftReplica(options, this, () -> {}));
        return this;
    }

    /** Closes the replica and opens it again on the same store. */
    Bench reopen() {
        close();
        return open();
    }

    /** Closes the replica. */
    void close() {
        Thread closing = Thread.startVirtualThread(replica()::close);
        while (closing.isAlive()) {
            run();
        }
    }

    RaftReplica replica() {
        return replica.orElseThrow();
    }

    /** Puts entries of terms into the log before it is opened: each the first of its term or a value. */
    Bench log(long... terms) {
        long last = 0;
        for (long term : terms) {
            ByteBuffer entry = term == last ? Batches.of(term, "old") : first(term, voters);
            store.append(store.bounds().lastIndex() + 1, List.of(entry));
            last = term;
        }
        store.sync();
        store.forget();
        return this;
    }

    /** The first entry of a term. */
    static ByteBuffer first(long term, List<BrokerId> voters) {
        RecordBatch batch = VotersValue.toBatch(voters, false, 0);
        batch.assign(0, term);
        return batch.buffer();
    }

    /** Everybody named can be reached. */
    Bench peers(BrokerId... others) {
        Map<BrokerId, Object> incarnations = new LinkedHashMap<>();
        incarnations.put(ME, "me");
        for (BrokerId other : others) {
            incarnations.put(other, other + " first life");
        }
        replica().peersChanged(incarnations, () -> {});
        return this;
    }

    /** Lets a message arrive. */
    Bench arrives(BrokerId from, RaftMessage message, ByteBuffer... batches) {
        ByteBuffer payload = ByteBuffer.allocate(
                List.of(batches).stream().mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer batch : batches) {
            payload.put(batch.duplicate());
        }
        replica().received(from, message, payload.flip());
        return this;
    }

    /** Runs until nothing is left to do now. */
    Bench run() {
        for (Runnable next = work.poll(); next != null; next = work.poll()) {
            next.run();
        }
        return this;
    }

    /** Runs the next thing that is to be done now. */
    Bench runOne() {
        Optional.ofNullable(work.poll()).ifPresent(Runnable::run);
        return this;
    }

    /** Lets time go by. */
    Bench pass(Duration time) {
        long until = now + time.toNanos();
        run();
        for (Alarm next = alarms.peek(); next != null && next.at() <= until; next = alarms.peek()) {
            alarms.remove(next);
            now = next.at();
            next.task().run();
            woken += work.size();
            run();
        }
        now = until;
        return this;
    }

    /** Lets time go by while nothing runs, as when the whole process is paused. */
    Bench sleep(Duration time) {
        now += time.toNanos();
        return this;
    }

    /** What was sent of a kind, and forgets it. */
    <T extends RaftMessage> List<T> take(Class<T> kind) {
        List<T> found = sent.stream()
                .filter(s -> kind.isInstance(s.message()))
                .map(s -> kind.cast(s.message()))
                .toList();
        sent.removeIf(s -> kind.isInstance(s.message()));
        return found;
    }

    Proposal propose(String value) {
        return replica().propose(RecordBatch.at(Batches.of(0, value)));
    }

    /** Has the other voters elect this replica in term 2. */
    Bench lead() {
        open();
        Map<BrokerId, Object> all = new LinkedHashMap<>();
        voters.forEach(v -> all.put(v, v.value()));
        replica().peersChanged(all, replica()::startElection);
        run();
        List<BrokerId> others = voters.stream().filter(v -> !v.equals(ME)).toList();
        others.forEach(voter -> arrives(voter, ballot(2, Kind.PRE_VOTE)).run());
        for (int counts = VoteRules.needsRecount(voters, ME) ? 2 : 1; counts > 0; counts--) {
            others.forEach(voter -> arrives(voter, ballot(2, Kind.VOTE)).run());
        }
        return this;
    }

    private RaftMessage ballot(long term, Kind kind) {
        return new RaftMessage.VoteResponse(1, term, kind, Verdict.GRANTED, new LogEnd(0, 0), voters, Optional.empty());
    }

    @Override
    public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
        sent.add(new Sent(to, message, ByteBuffer.wrap(payload, offset, length).slice()));
    }

    @Override
    public List<BrokerId> reachable() {
        return reachable;
    }

    @Override
    public void replicas(List<BrokerId> replicas) {
        shown = replicas; // the test decides who is reached
    }

    @Override
    public void leaderIs(Optional<BrokerId> leader) {
        // no view to judge
    }

    @Override
    public boolean hasSlowDisk() {
        return hasSlowDisk;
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
        alarms.add(new Alarm(now + delay.toNanos(), order++, task));
    }
}

package io.gokafka.raft.search;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryRun;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.GroupTransport;
import io.gokafka.raft.replica.RaftReplica;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.rules.GroupView;
import io.gokafka.tck.storage.Batches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A real {@link RaftReplica} that takes one {@link Input} at a time, on the caller's thread. */
final class DrivenReplica implements GroupTransport, ReplicaListener {
    private static final ByteBuffer RECORD = Batches.of(0, "record");

    private record Sent(BrokerId to, RaftMessage message, ByteBuffer payload) {}

    private final BrokerId self;
    private final ReplicaStore store;
    private final RaftReplica replica;
    private final SearchTimers timers = new SearchTimers();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Queue<Runnable> syncs = new ArrayDeque<>();
    private final List<Sent> sent = new ArrayList<>();
    private final Map<BrokerId, Object> incarnations = new TreeMap<>();
    private final Set<BrokerId> reachable = new TreeSet<>();
    private final List<Input.Read> openReads = new ArrayList<>();
    private List<BrokerId> shown = List.of();
    private Optional<BrokerId> leader = Optional.empty();
    private Optional<String> fault = Optional.empty();
    private final Map<BrokerId, RaftMessage.VoteRequest> unanswered = new HashMap<>();
    private boolean isStalled;
    private int commit;

    DrivenReplica(int number, Scenario scenario, Disk disk, RaftSettings settings, CatchUpBudget catchUp) {
        self = Names.of(number);
        store = disk.open();
        for (int i = 0; i < scenario.replicas(); i++) {
            incarnations.put(Names.of(i), new Object());
            reachable.add(Names.of(i));
        }
        GroupSpec spec = new GroupSpec(Disk.GROUP, scenario.voters(), disk::mayBeNew, () -> 0, false);
        replica = new RaftReplica(
                new ReplicaOptions(
                        self,
                        spec,
                        store,
                        this,
                        Durability.SYNC,
                        settings,
                        timers,
                        work::add,
                        syncs::add,
                        work::add,
                        catchUp,
                        new ElectionRate(0)),
                this,
                () -> {});
        timers.passLongWait();
        run();
    }

    void take(Input input) {
        sent.clear();
        switch (input) {
            case Input.Receive receive -> receive(receive);
            case Input.PeerRestarted(int peer) -> {
                incarnations.put(Names.of(peer), new Object());
                showView();
            }
            case Input.ToggleView(int peer) -> {
                if (!reachable.remove(Names.of(peer))) {
                    reachable.add(Names.of(peer));
                }
                showView();
            }
            case Input.Change(String voters) -> {
                var _ = replica.changeVoters(Names.list(voters));
            }
            case Input.HandOver(int successor) -> {
                var _ = replica.transferLeadership(Names.of(successor));
            }
            case Input.Read read -> read(read);
            case Input.Plain.ORGANISE -> {
                loseLeader();
                replica.peersChanged(view(), replica::startElection);
            }
            case Input.Plain.VOTE_TIMEOUT -> timeOutVote();
            case Input.Plain.RECORD -> replica.propose(RecordBatch.at(Entry.copy(RECORD)));
            case Input.Plain.RETRY -> timers.timeOutAppends();
            case Input.Plain.STALL -> isStalled = true;
            case Input.Plain.RESUME -> isStalled = false;
            case Input.Restart _ -> throw new IllegalArgumentException("a restart needs a new replica");
        }
        run();
    }

    private void receive(Input.Receive receive) {
        BrokerId from = Names.of(receive.from());
        if (!reachable.contains(from)) {
            return;
        }
        if (receive.losesLeader() && leader.filter(known -> !known.equals(from)).isPresent()) {
            loseLeader();
        }
        if (receive.message() instanceof RaftMessage.VoteResponse response) {
            unanswered.remove(from, new RaftMessage.VoteRequest(response.asked(), response.kind()));
        }
        replica.received(from, receive.message(), Entry.copy(receive.payload()));
    }

    /** The replica reaches nobody for a moment. */
    private void loseLeader() {
        replica.peersChanged(view(), replica::majorityLost);
        run();
        sent.clear();
    }

    /** Ends the open round. The repeated requests to silent voters are lost: {@link Event#REPEAT} and {@link Event#DELAY} stand for them. */
    private void timeOutVote() {
        Map<BrokerId, RaftMessage> asked = Map.copyOf(unanswered);
        do {
            timers.timeOutVote();
            run();
        } while (sent.removeIf(each -> each.message().equals(asked.get(each.to()))));
    }

    private void read(Input.Read read) {
        openReads.add(read);
        var _ = replica.readBarrier().whenComplete((index, failure) -> {
            openReads.remove(read);
            if (failure == null && index < read.committed()) {
                fault = Optional.of("confirms a read at index " + index + ", but index " + read.committed()
                        + " was committed before");
            }
        });
    }

    private void run() {
        while (!work.isEmpty() || (!isStalled && !syncs.isEmpty())) {
            (work.isEmpty() ? syncs : work).remove().run();
        }
    }

    private void showView() {
        replica.peersChanged(view(), () -> {});
    }

    private Map<BrokerId, Object> view() {
        Map<BrokerId, Object> view = new LinkedHashMap<>();
        for (BrokerId member : GroupView.members(shown, self, reachable::contains)) {
            view.put(member, Objects.requireNonNull(incarnations.get(member)));
        }
        return view;
    }

    /** What the last input made the replica send. */
    List<Packet> packets() {
        return sent.stream()
                .map(each -> Packet.of(
                        Names.number(each.to()),
                        new Input.Receive(
                                Names.number(self),
                                each.message(),
                                Entry.copy(each.payload()),
                                each.message() instanceof RaftMessage.VoteRequest)))
                .toList();
    }

    Status status() {
        LogBounds bounds = store.log().bounds();
        List<Entry> log = Entry.allIn(
                EntryRun.read(store.log(), 1, Long.MAX_VALUE, Integer.MAX_VALUE).bytes());
        return new Status(
                replica.term(),
                replica.leads(),
                store.votes().load(),
                log,
                (int) bounds.durableIndex(),
                commit,
                isStalled,
                fault);
    }

    /** Whether a round of votes is open. Only the timeout of an open round wakes the group. The replica takes no input after this call. */
    boolean awaitsVotes() {
        timers.timeOutVote();
        return !work.isEmpty();
    }

    /** Of the state in memory. */
    long fingerprint() {
        return Fingerprint.of(self, replica, reachable, leader, openReads);
    }

    @Override
    public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
        if (!Invariants.isOnDisk(message, to, store)) {
            fault = Optional.of("sends what a crash would make it forget: " + message);
        }
        if (message instanceof RaftMessage.VoteRequest request) {
            unanswered.put(to, request);
        }
        if (reachable.contains(to)) {
            sent.add(new Sent(to, message, ByteBuffer.wrap(payload, offset, length)));
        }
    }

    @Override
    public Collection<BrokerId> reachable() {
        return reachable;
    }

    @Override
    public void replicas(List<BrokerId> replicas) {
        shown = replicas;
        work.add(this::showView);
    }

    @Override
    public void leaderIs(Optional<BrokerId> known) {
        leader = known;
    }

    /** No follower is spare. A lost or delayed message stands for the wait of a spare follower. */
    @Override
    public boolean waitsForMoreThanMajority() {
        return true;
    }

    @Override
    public void onRole(Role role) {
        // status() asks the replica
    }

    @Override
    public void onCommit(long commitIndex, long highWatermark) {
        commit = (int) commitIndex;
    }

    @Override
    public void onSnapshot(Snapshot snapshot) {
        throw new IllegalStateException("no replica has made a snapshot");
    }

    @Override
    public void onFailure(Throwable failure) {
        fault = Optional.of("stops: " + failure);
    }
}

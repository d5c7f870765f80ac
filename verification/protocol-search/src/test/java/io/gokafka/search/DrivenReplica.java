package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import io.gokafka.tck.storage.Batches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/** A real replica that takes one {@link Input} at a time, on the caller's thread. A subclass knows the messages and timers of its engine. */
abstract class DrivenReplica implements ReplicaListener {
    private static final ByteBuffer RECORD = Batches.of(0, "record");
    private static final RaftSettings DEFAULTS = new RaftSettings.Keys("").read(Settings.defaults());

    record Sent(BrokerId to, Payload message) {}

    final BrokerId self;
    final ReplicaStore store;
    final Set<BrokerId> reachable = new TreeSet<>();
    final Queue<Runnable> work = new ArrayDeque<>();

    /** Since the last input. */
    final List<Sent> sent = new ArrayList<>();

    private final Scenario scenario;
    private final Disk disk;
    private final Queue<Runnable> syncs = new ArrayDeque<>();
    private final List<Input.Read> openReads = new ArrayList<>();
    private Optional<String> fault = Optional.empty();
    private boolean isStalled;
    private int commit;

    DrivenReplica(int number, Scenario scenario, Disk disk) {
        this.scenario = scenario;
        this.disk = disk;
        self = Names.of(number);
        store = disk.open();
        for (int i = 0; i < scenario.replicas(); i++) {
            reachable.add(Names.of(i));
        }
    }

    final ReplicaOptions options(Timers timers, Duration voteTimeout, CatchUpBudget catchUp) {
        RaftSettings settings = new RaftSettings(
                scenario.joinsEntries() ? 4 << 10 : 1,
                DEFAULTS.window(),
                DEFAULTS.maxInFlight(),
                DEFAULTS.overloadTimeout(),
                voteTimeout,
                false,
                DEFAULTS.rebalanceDelay(),
                DEFAULTS.catchUpTimeout());
        return new ReplicaOptions(
                self,
                new GroupSpec(Disk.GROUP, scenario.voters(), disk::mayBeNew, () -> 0, false),
                store,
                this,
                Durability.SYNC,
                settings,
                timers,
                work::add,
                syncs::add,
                work::add,
                catchUp,
                new ElectionRate(0));
    }

    abstract ReplicaGroup replica();

    abstract long term();

    abstract boolean leads();

    abstract void receive(BrokerId from, Payload message, boolean losesLeader);

    abstract void peerRestarted(BrokerId peer);

    /** Shows the replica {@link #reachable}. */
    abstract void showView();

    abstract void organize();

    abstract void timeOutVote();

    abstract void timeOutAppends();

    /** Whether the replica waits for the answers of an election. It takes no input after this call. */
    abstract boolean awaitsVotes();

    /** Of the engine's state in memory. */
    abstract long engineFingerprint();

    final long fingerprint() {
        return Fingerprint.of(self, engineFingerprint(), reachable, openReads);
    }

    void take(Input input) {
        sent.clear();
        switch (input) {
            case Input.Receive(int from, Payload message, boolean losesLeader) -> {
                if (reachable.contains(Names.of(from))) {
                    receive(Names.of(from), message, losesLeader);
                }
            }
            case Input.PeerRestarted(int peer) -> {
                peerRestarted(Names.of(peer));
                showView();
            }
            case Input.ToggleView(int peer) -> {
                if (!reachable.remove(Names.of(peer))) {
                    reachable.add(Names.of(peer));
                }
                showView();
            }
            case Input.Change(String voters) -> {
                var _ = replica().changeVoters(Names.list(voters));
            }
            case Input.HandOver(int successor) -> {
                var _ = replica().transferLeadership(Names.of(successor));
            }
            case Input.Read read -> read(read);
            case Input.Plain.ORGANIZE -> organize();
            case Input.Plain.VOTE_TIMEOUT -> timeOutVote();
            case Input.Plain.RECORD -> replica().propose(RecordBatch.at(Entry.copy(RECORD)));
            case Input.Plain.RETRY -> timeOutAppends();
            case Input.Plain.STALL -> isStalled = true;
            case Input.Plain.RESUME -> isStalled = false;
            case Input.Restart _ -> throw new IllegalArgumentException("a restart needs a new replica");
        }
        run();
    }

    private void read(Input.Read read) {
        openReads.add(read);
        var _ = replica().readBarrier().whenComplete((index, failure) -> {
            openReads.remove(read);
            if (failure == null && index < read.committed()) {
                fault = Optional.of("confirms a read at index " + index + ", but index " + read.committed()
                        + " was committed before");
            }
        });
    }

    final void run() {
        while (!work.isEmpty() || (!isStalled && !syncs.isEmpty())) {
            (work.isEmpty() ? syncs : work).remove().run();
        }
    }

    /** @param isOnDisk whether the disk has what the message promises (Raft, figure 2). This check stands for a crash within a step */
    final void send(BrokerId to, Payload message, boolean isOnDisk) {
        if (!isOnDisk) {
            fault = Optional.of("sends what a crash would make it forget: " + message.words());
        }
        if (reachable.contains(to)) {
            sent.add(new Sent(to, message));
        }
    }

    /** What the last input made the replica send. */
    final List<Packet> packets() {
        return sent.stream()
                .map(each -> Packet.of(
                        Names.number(each.to()),
                        new Input.Receive(
                                Names.number(self),
                                each.message(),
                                each.message().kind().asksForVote())))
                .toList();
    }

    final Status status() {
        List<Entry> log = Entry.allIn(
                EntryRun.read(store.log(), 1, Long.MAX_VALUE, Integer.MAX_VALUE).bytes());
        int durable = (int) store.log().bounds().durableIndex();
        return new Status(term(), leads(), store.votes().load(), log, durable, commit, isStalled, fault);
    }

    /** No follower is spare. A lost or delayed message stands for the wait of a spare follower. */
    @Override
    public final boolean waitsForMoreThanMajority() {
        return true;
    }

    @Override
    public final void onRole(Role role) {
        // status() asks the replica
    }

    @Override
    public final void onCommit(long commitIndex, long highWatermark) {
        commit = (int) commitIndex;
    }

    @Override
    public final void onSnapshot(Snapshot snapshot) {
        throw new IllegalStateException("no replica has made a snapshot");
    }

    @Override
    public final void onFailure(Throwable failure) {
        fault = Optional.of("stops: " + failure);
    }
}

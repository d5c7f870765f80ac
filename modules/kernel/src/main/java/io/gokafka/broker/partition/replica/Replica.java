package io.gokafka.broker.partition.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This broker's replica of one log: the store, and the consensus group that replicates the log.
 *
 * <p>Lifecycle: {@link #create}, add listeners, {@link #open}, {@link #close}. A fault stops the replica permanently.
 *
 * <p>Threading: safe for use by several threads. Listeners are called on the group's thread.
 */
public final class Replica implements ReplicaAccess, ReplicaListener, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Replica.class.getName());

    /** The latest consecutive terms that this replica has led. */
    private record LedTerms(long first, long last) {}

    private final LogId id;
    private final ReplicaStore store;
    private final PartitionLog log;
    private final FreeSpace freeSpace;
    private final FollowerSpace followerSpace;
    private final List<ReplicaListener> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Role>> roleListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Throwable>> faultListeners = new CopyOnWriteArrayList<>();

    /** The first fault, which stops the replica. Never cleared: recovery creates a new instance. */
    private final AtomicReference<@Nullable Throwable> fault = new AtomicReference<>();

    private final HighWatermark highWatermark = new HighWatermark();

    /** The target voters of each {@link #changeVoters} call that is still in progress. */
    private final List<List<BrokerId>> wantedVoters = new CopyOnWriteArrayList<>();

    /** The brokers whose disks were last reported full, whether or not they belong to this group. */
    private volatile Set<BrokerId> fullDisks = Set.of();

    private volatile Predicate<BrokerId> mayHandBack = _ -> true;
    private volatile LongSupplier purgedBelow = () -> 0;

    /** Updated before {@link #role} on becoming leader, and kept after stepping down. Both terms are -1 until this replica first leads. */
    private volatile LedTerms led = new LedTerms(-1, -1);

    /** See {@link #hasBegun}. Never reset. */
    private volatile boolean begun;

    private volatile boolean isClosed;
    private final AtomicInteger transfers = new AtomicInteger();
    private final ProducerWaits waits = new ProducerWaits();

    /** Null until the replica is opened. */
    private volatile @Nullable ReplicaGroup group;

    /** The last role that consensus reported. A fault or {@link #close} makes it a follower without a leader. */
    private volatile Role role = new Role.Follower(0, Optional.empty());

    private final HandoverGate handoverGate = new HandoverGate(() -> role.term(), System::nanoTime);

    /** The last commit index that consensus reported, or 0. Written after {@link #highWatermark}, which therefore never lags behind it. */
    private volatile long commitIndex;

    private volatile UnsavedEntries unsaved = new UnsavedEntries(() -> {});

    private Replica(LogId id, ReplicaStore store, FreeSpace freeSpace) {
        this.id = id;
        this.store = store;
        this.log = new NonWaitingLog(store.log());
        this.freeSpace = freeSpace;
        this.followerSpace = new FollowerSpace(freeSpace);
    }

    /** Creates a replica on an open store. The replica joins its group in {@link #open}. */
    public static Replica create(LogId id, ReplicaStore store) {
        return create(id, store, FreeSpace.ALWAYS);
    }

    /** Creates a replica that, as a follower, appends records only while the disk has space. */
    public static Replica create(LogId id, ReplicaStore store, FreeSpace freeSpace) {
        return new Replica(id, store, freeSpace);
    }

    /** Adds a listener. Call this before {@link #open}, so that the listener misses nothing. */
    public void addListener(ReplicaListener listener) {
        listeners.add(listener);
    }

    /** Adds a listener for the fault that stops the replica. Call this before {@link #open}. */
    public void addFaultListener(Consumer<Throwable> listener) {
        faultListeners.add(listener);
    }

    /** Adds a listener for changes of the role. Call this before {@link #open}. */
    public void addRoleListener(Consumer<Role> listener) {
        roleListeners.add(listener);
    }

    /** Joins the group of a partition. Followers may learn the commit index with a delay. */
    public void open(
            Consensus consensus, List<BrokerId> initialVoters, BooleanSupplier mayBeNew, LongSupplier lastTerm) {
        group = consensus.open(new GroupSpec(id, initialVoters, mayBeNew, lastTerm, false), store, this);
    }

    /** Joins a group whose followers learn the commit index at once, because they act on it, as all brokers do on the metadata. */
    public void openPrompt(Consensus consensus, List<BrokerId> initialVoters, BooleanSupplier mayBeNew) {
        group = consensus.open(new GroupSpec(id, initialVoters, mayBeNew, () -> 0, true), store, this);
    }

    /** Notes that the cluster's metadata has recorded a leader of this group. That is never undone. */
    public void begun() {
        begun = true;
    }

    @Override
    public boolean hasBegun() {
        return begun;
    }

    @Override
    public LogId id() {
        return id;
    }

    /** {@inheritDoc} A read throws {@link io.gokafka.api.storage.NotIndexedException} in place of a long wait for the storage's index. */
    @Override
    public PartitionLog log() {
        return log;
    }

    /** A view of the log whose reads wait for the storage's index. State machines use this one. */
    public PartitionLog waitingLog() {
        return store.log();
    }

    /**
     * Sets the counter of entries since the last snapshot, which the owner of the replica's state maintains. Call this before
     * {@link #open}.
     */
    public void setUnsaved(UnsavedEntries count) {
        unsaved = count;
    }

    /** The entries after the snapshot. */
    public UnsavedEntries unsaved() {
        return unsaved;
    }

    /** The stored snapshot. */
    public Optional<Snapshot> snapshot() {
        return store.snapshots().load();
    }

    /** The stored vote. An empty replica of an existing group stores none until it has caught up. */
    public Vote vote() {
        return store.votes().load();
    }

    /**
     * Makes a replica that is blank or in doubt count towards majorities again without catching up from a leader, which may lose acknowledged entries. Call
     * this before {@link #open}.
     *
     * @param term a term higher than any in which the replica may have voted
     */
    public void restoreVote(long term) {
        store.votes().store(new Vote(term, Optional.empty()));
    }

    /**
     * Reads the vote and the snapshot, to verify them.
     *
     * @throws io.gokafka.api.storage.CorruptLogException when either is corrupt
     */
    public void loadVoteAndSnapshot() {
        var _ = store.votes().load();
        var _ = store.snapshots().load();
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public boolean isLeader() {
        return role instanceof Role.Leader && fault.get() == null;
    }

    /** Whether this replica leads in a term. */
    public boolean leadsIn(long term) {
        return isLeader() && role.term() == term;
    }

    @Override
    public boolean hasLedSince(long term) {
        return isLeader() && led.first() <= term;
    }

    @Override
    public boolean isLeaderReady() {
        return isLeader() && role instanceof Role.Leader leader && commitIndex >= leader.termStartIndex();
    }

    /** Whether this replica works, and has had all committed entries at some moment since it was opened. */
    public boolean hasCaughtUp() {
        ReplicaGroup open = group;
        try {
            return open != null && fault.get() == null && (isLeaderReady() || open.hasCaughtUp());
        } catch (ConsensusException closed) {
            return false;
        }
    }

    @Override
    public HighWatermark highWatermark() {
        return highWatermark;
    }

    /** Index of the last entry known to be committed. */
    public long commitIndex() {
        return commitIndex;
    }

    /** What stopped the replica, if something did. */
    public Optional<Throwable> fault() {
        return Optional.ofNullable(fault.get());
    }

    @Override
    public boolean takesPart() {
        return group != null && fault.get() == null && !isClosed;
    }

    @Override
    public Optional<GroupStatus> status() {
        try {
            return Optional.ofNullable(group).filter(g -> fault.get() == null).map(ReplicaGroup::status);
        } catch (ConsensusException closed) {
            return Optional.empty();
        }
    }

    /** Proposes an entry; see {@link ReplicaGroup#propose}. */
    public Proposal propose(RecordBatch batch, long expectedTerm) {
        return proposeTo(open -> open.propose(batch, expectedTerm));
    }

    /** Proposes an entry that survives a change of voters; see {@link ReplicaGroup#proposeIfLedSince}. */
    public Proposal proposeIfLedSince(RecordBatch batch, long term) {
        return proposeTo(open -> open.proposeIfLedSince(batch, term));
    }

    /** Proposes an entry that must be appended at the given offset; see {@link ReplicaGroup#proposeAt}. */
    public Proposal proposeAt(RecordBatch batch, long term, long baseOffset) {
        return proposeTo(open -> open.proposeAt(batch, term, baseOffset));
    }

    @Override
    public boolean lacksProposeAt() {
        ReplicaGroup open = group;
        return open != null && !open.canProposeAt();
    }

    /** The optional abilities that the consensus plugin does not support; empty before {@link #open}. */
    public Set<ConsensusAbility> lackedAbilities() {
        ReplicaGroup open = group;
        return open == null ? Set.of() : ConsensusAbility.lackedBy(open);
    }

    private Proposal proposeTo(Function<ReplicaGroup, Proposal> proposing) {
        ReplicaGroup open = group;
        Throwable why = fault.get();
        if (why != null) {
            return Proposal.failed(new ConsensusException.ReplicaFailed(id + " has failed", why));
        }
        if (open == null) {
            return Proposal.failed(new ConsensusException.NotLeader(Optional.empty()));
        }
        return proposing.apply(open);
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        ReplicaGroup open = group;
        Throwable why = fault.get();
        if (open == null || why != null) {
            return CompletableFuture.failedFuture(
                    why == null
                            ? new ConsensusException.NotLeader(Optional.empty())
                            : new ConsensusException.ReplicaFailed(id + " has failed", why));
        }
        try {
            return open.readBarrier();
        } catch (ConsensusException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Stores a snapshot of the state at a committed index. Returns false when the replica is not open or has failed, or the index is uncommitted. */
    public boolean saveSnapshot(long index, byte[] state) {
        ReplicaGroup open = group;
        if (open == null || fault.get() != null || index > commitIndex) {
            return false;
        }
        open.snapshot(index, state);
        return true;
    }

    /** Drops the entries before {@code firstIndex}. The log never begins after its snapshot. */
    public void dropPrefix(long firstIndex) {
        ReplicaGroup open = group;
        if (open != null && fault.get() == null && firstIndex > log().bounds().firstIndex()) {
            open.dropPrefix(firstIndex);
        }
    }

    /** Changes the group's voters; see {@link ReplicaGroup#changeVoters}. */
    public CompletableFuture<Void> changeVoters(List<BrokerId> voters) {
        ReplicaGroup open = group;
        if (open == null) {
            return notOpen();
        }
        wantedVoters.add(voters);
        return open.changeVoters(voters).whenComplete((_, _) -> wantedVoters.remove(voters));
    }

    /** Whether a broker is a voter in this replica's log, or a running change may make the broker a voter. True when the status is unknown. */
    public boolean mayVote(BrokerId broker) {
        return wantedVoters.stream().anyMatch(wanted -> wanted.contains(broker))
                || status().map(now -> now.voters().contains(broker)).orElse(true);
    }

    /** Sets the brokers whose disks are full. */
    public void fullDisks(Set<BrokerId> brokers) {
        fullDisks = brokers;
    }

    /** Restricts which voters leadership automatically returns to. The condition runs on the group's thread and must be cheap. */
    public void handBackIf(Predicate<BrokerId> condition) {
        mayHandBack = condition;
    }

    @Override
    public boolean isFitToLead(BrokerId voter) {
        return mayHandBack.test(voter);
    }

    /** Whether the disk of a voter is not known to be full. */
    public boolean hasFreeSpace(BrokerId voter) {
        return !fullDisks.contains(voter);
    }

    /** Whether the disk of a voter is full; cheap while no disk is full. */
    public boolean hasFullVoter() {
        return !fullDisks.isEmpty() && voters().stream().anyMatch(fullDisks::contains);
    }

    /** Whether a voter's disk is full and the reachable voters with free space do not form a majority; cheap while no disk is full. */
    public boolean lacksRoomToCommit(Supplier<Set<BrokerId>> reachable) {
        if (!hasFullVoter()) {
            return false;
        }
        List<BrokerId> voters = voters();
        return voters.stream()
                        .filter(this::hasFreeSpace)
                        .filter(reachable.get()::contains)
                        .count()
                <= voters.size() / 2;
    }

    /** The disk space of this replica as a follower. */
    public FollowerSpace followerSpace() {
        return followerSpace;
    }

    private List<BrokerId> voters() {
        return status().map(GroupStatus::voters).orElse(List.of());
    }

    @Override
    public CompletableFuture<Void> transferLeadership(BrokerId target) {
        ReplicaGroup open = group;
        if (open == null) {
            return notOpen();
        }
        transfers.incrementAndGet();
        CompletableFuture<Void> transfer = open.transferLeadership(target);
        var _ = transfer.whenComplete((_, _) -> transfers.decrementAndGet());
        return transfer;
    }

    @Override
    public boolean isReadyToHandBack() {
        return handoverGate.mayPass(HandoverGate.MAX_WAIT);
    }

    @Override
    public HandoverGate handoverGate() {
        return handoverGate;
    }

    /** Whether a {@linkplain #transferLeadership transfer} is under way. */
    public boolean isHandingOver() {
        return transfers.get() > 0;
    }

    /** Leads without a majority, as a last resort; see {@link ReplicaGroup#leadAlone}. */
    public CompletableFuture<BrokerId> leadAlone(Collection<BrokerId> replicas) {
        ReplicaGroup open = group;
        return open == null ? notOpen() : open.leadAlone(replicas);
    }

    /** See {@link ReplicaGroup#leadAloneWithoutLoss}. */
    public CompletableFuture<BrokerId> leadAloneWithoutLoss(Collection<BrokerId> replicas) {
        ReplicaGroup open = group;
        return open == null ? notOpen() : open.leadAloneWithoutLoss(replicas);
    }

    @Override
    public void fail(Throwable why) {
        onFailure(why);
        ReplicaGroup open = group;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void onRole(Role newRole) {
        LedTerms before = led;
        if (newRole instanceof Role.Leader) { // before the role, for hasLedSince
            led = new LedTerms(newRole.term() <= before.last() + 1 ? before.first() : newRole.term(), newRole.term());
        }
        role = newRole;
        LOG.log(Level.DEBUG, "{0} is now {1}", id, newRole);
        listeners.forEach(l -> l.onRole(newRole));
        roleListeners.forEach(l -> l.accept(newRole));
        highWatermark.wakeAll();
    }

    @Override
    public void onCommit(long index, long offset) {
        highWatermark.move(offset); // before the commit index, which marks a new leader as ready
        commitIndex = index;
        listeners.forEach(l -> l.onCommit(index, offset));
        highWatermark.wakeAll(); // last, so that watchers see all changes
    }

    @Override
    public void onSnapshot(Snapshot snapshot) {
        listeners.forEach(l -> l.onSnapshot(snapshot));
    }

    @Override
    public boolean waitsForMoreThanMajority() {
        return waits.forMoreThanMajority();
    }

    /** Sets the source of {@link #purgedBelow}. It must not block. */
    public void setPurgedBelow(LongSupplier offset) {
        purgedBelow = offset;
    }

    @Override
    public long purgedBelow() {
        return purgedBelow.getAsLong();
    }

    @Override
    public boolean waitsForCommits() {
        return waits.forCommits();
    }

    public ProducerWaits waits() {
        return waits;
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        return role instanceof Role.Learner ? freeSpace.allowsLearnerAppend(bytes) : followerSpace.allowsAppend(bytes);
    }

    @Override
    public void onFailure(Throwable why) {
        if (fault.compareAndSet(null, why)) {
            Level level = why instanceof ConsensusException.Outdated ? Level.DEBUG : Level.ERROR;
            LOG.log(level, "Replica of " + id + " stopped: " + why.getMessage(), why);
            role = new Role.Follower(role.term(), Optional.empty());
            highWatermark.wakeAll();
            listeners.forEach(l -> l.onFailure(why));
            roleListeners.forEach(l -> l.accept(role)); // consensus reports no further role
            faultListeners.forEach(l -> l.accept(why));
        }
    }

    /** Leaves the group and closes the store. */
    @Override
    public void close() {
        isClosed = true;
        try {
            ReplicaGroup open = group;
            if (open != null) {
                open.close();
            }
            role = new Role.Follower(role.term(), Optional.empty());
            highWatermark.wakeAll();
        } finally {
            store.close();
        }
    }

    private static <T> CompletableFuture<T> notOpen() {
        return CompletableFuture.failedFuture(new ConsensusException.NotLeader(Optional.empty()));
    }
}

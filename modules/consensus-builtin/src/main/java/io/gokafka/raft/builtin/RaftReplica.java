package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.ByteBudget;
import io.gokafka.raft.replica.Mailbox;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.UncleanElection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This broker's replica of a group, as the broker and the network see it. Calls are posted to the group's {@link Mailbox}. The replica's state is
 * published for any thread to read.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
public final class RaftReplica implements ReplicaGroup {
    private static final System.Logger LOG = System.getLogger(RaftReplica.class.getName());

    private record Published(
            Role role,
            List<BrokerId> voters,
            long commit,
            long highWatermark,
            @Nullable LeaderState leading) {
        /** Whether this is still current. The role and the voters are replaced when they change, so comparing references is enough. */
        @SuppressWarnings("ReferenceEquality")
        boolean isOf(RaftGroup group) {
            LogState log = group.context().logState();
            return role == group.role()
                    && voters == log.voters()
                    && commit == log.commit()
                    && highWatermark == log.highWatermark()
                    && leading == group.leading();
        }
    }

    private final ReplicaOptions options;
    private final Runnable onEnd;
    private final Mailbox mailbox;
    private final GroupContext context;
    private final RaftGroup group;
    private final LeaderWatch watch;
    private final MessageHandler messages;
    private final Retention retention;
    private final ByteBudget budget;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** The state that other threads read. Replaced on the group's thread, before the listener hears of a new role or commit index. */
    private volatile Published published;

    /** Why the replica failed or was closed; null while it is running. Never cleared. */
    private volatile @Nullable ConsensusException over;

    /**
     * Opens a replica.
     *
     * @param transport sends to the other replicas
     * @param onEnd runs when the replica has failed or was closed
     */
    public RaftReplica(ReplicaOptions options, GroupTransport transport, Runnable onEnd) {
        this.options = options;
        this.onEnd = onEnd;
        mailbox = new Mailbox(options.executor(), this::afterBatch, this::failed);
        group = new RaftGroup(options, mailbox, transport, this::publish);
        context = group.context();
        watch = new LeaderWatch(context, group, group.plannedChanges());
        messages = new MessageHandler(group, watch);
        retention = new Retention(context);
        budget = new ByteBudget(options.settings().maxInFlight(), options.catchUp());
        published = current();
        boolean isInDoubt = context.termState().doubt().isOpen(); // read before the group's thread takes over
        if (published.commit() > 0) {
            mailbox.post(group::opened);
        }
        if (isInDoubt) {
            mailbox.post(group::resolveDoubt);
        }
    }

    /** A message has arrived. */
    public void received(BrokerId from, RaftMessage message, ByteBuffer payload) {
        mailbox.post(() -> messages.received(from, message, payload));
    }

    /**
     * The reachable replicas have changed.
     *
     * @param incarnations the reachable replicas, each with an object that identifies the start of its broker
     * @param judge is run on the group's thread, to decide whether an election is due
     */
    public void peersChanged(Map<BrokerId, Object> incarnations, Runnable judge) {
        mailbox.post(() -> group.peersChanged(incarnations, judge));
    }

    /** On the group's thread: this replica should coordinate an election. */
    public void startElection() {
        group.elections().organize();
    }

    /** On the group's thread: a majority of the voters is unreachable. */
    public void majorityLost() {
        group.majorityLost();
    }

    /** On the group's thread: the voters in force. */
    public List<BrokerId> voters() {
        return context.logState().voters();
    }

    /** On the group's thread: whether this replica leads. */
    public boolean leads() {
        return group.leads();
    }

    /** On the group's thread: the term. */
    public long term() {
        return context.termState().term();
    }

    /**
     * Cheap periodic upkeep: steps down after a missed unclean election, returns leadership to the preferred replica, or checks on a silent
     * leader.
     */
    public void housekeep(boolean checkLeader, Duration silence) {
        Published now = published;
        boolean leads = now.role() instanceof Role.Leader;
        if (leads
                && UncleanElection.isLeftBehind(
                        options.spec(), now.role().term(), now.role().term())) {
            mailbox.post(group::stepDownIfLeftBehind);
        } else if (leads
                && options.settings().rebalanceLeaders()
                && !now.voters().getFirst().equals(options.self())) {
            mailbox.post(() -> watch.rebalance(options.settings().rebalanceDelay()));
        } else if (!leads && checkLeader) {
            mailbox.post(() -> watch.checkLeader(silence));
        }
    }

    @Override
    public Proposal propose(RecordBatch batch, long expectedTerm) {
        return propose(batch, expectedTerm, false, Proposals.ANY_OFFSET);
    }

    @Override
    public Proposal proposeIfLedSince(RecordBatch batch, long term) {
        return propose(batch, term, true, Proposals.ANY_OFFSET);
    }

    @Override
    public Proposal proposeAt(RecordBatch batch, long expectedTerm, long baseOffset) {
        return baseOffset < 0
                ? Proposal.failed(new ConsensusException.Refused("offset must be at least 0, not " + baseOffset, null))
                : propose(batch, expectedTerm, false, baseOffset);
    }

    @Override
    public boolean canProposeAt() {
        return true;
    }

    private Proposal propose(RecordBatch batch, long expectedTerm, boolean fitsLaterTerms, long expectedOffset) {
        ConsensusException refusal = refusal();
        if (refusal != null) {
            return Proposal.failed(refusal);
        }
        int size = batch.sizeInBytes();
        if (!budget.take(size, options.settings().overloadTimeout())) {
            return Proposal.failed(
                    new ConsensusException.Overloaded("group " + options.spec().id() + " has "
                            + (options.catchUp().hasTooMuchInFlight()
                                    ? "its full share of the broker's"
                                    : options.settings().maxInFlight())
                            + " bytes in flight"));
        }
        Proposal proposal = new Proposal(new CompletableFuture<>(), new CompletableFuture<>());
        var _ = proposal.committed().whenComplete((entry, failure) -> budget.giveBack(size));
        Proposals.Pending pending =
                new Proposals.Pending(batch, proposal, expectedTerm, fitsLaterTerms, expectedOffset);
        mailbox.post(() -> context.proposals().queue(pending), () -> pending.fail(whyOver()));
        return proposal;
    }

    private @Nullable ConsensusException refusal() {
        if (over != null) {
            return whyOver();
        }
        Role role = published.role();
        return role instanceof Role.Leader ? null : new ConsensusException.NotLeader(role.leader());
    }

    @Override
    public GroupStatus status() {
        throwIfOver();
        Published now = published;
        Map<BrokerId, Long> matches =
                now.leading() == null ? Map.of() : now.leading().matches();
        return new GroupStatus(now.role(), now.voters(), now.commit(), now.highWatermark(), matches);
    }

    @Override
    public boolean hasCaughtUp() {
        return context.logState().hasCaughtUp();
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        return onLeader((leading, done) -> leading.readBarrier(done));
    }

    @Override
    public CompletableFuture<Void> transferLeadership(BrokerId target) {
        return onLeader((leading, done) -> group.plannedChanges().transfer(target, done));
    }

    @Override
    public CompletableFuture<BrokerId> leadAlone(Collection<BrokerId> replicas) {
        return lead(replicas, true);
    }

    @Override
    public CompletableFuture<BrokerId> leadAloneWithoutLoss(Collection<BrokerId> replicas) {
        return lead(replicas, false);
    }

    private CompletableFuture<BrokerId> lead(Collection<BrokerId> replicas, boolean acceptsLoss) {
        CompletableFuture<BrokerId> done = new CompletableFuture<>();
        mailbox.post(
                () -> group.uncleanElection().lead(replicas, acceptsLoss, done),
                () -> done.completeExceptionally(whyOver()));
        return done;
    }

    @Override
    public CompletableFuture<Void> changeVoters(List<BrokerId> voters) {
        if (voters.isEmpty() || voters.stream().distinct().count() < voters.size()) {
            return CompletableFuture.failedFuture(
                    new ConsensusException.Refused("voters must be non-empty and distinct, not " + voters, null));
        }
        return onLeader((leading, done) -> {
            voters.forEach(leading::invite);
            group.plannedChanges().changeVoters(voters, done);
        });
    }

    private interface LeaderAction<T> {
        void run(LeaderState leading, CompletableFuture<T> done);
    }

    private <T> CompletableFuture<T> onLeader(LeaderAction<T> action) {
        CompletableFuture<T> done = new CompletableFuture<>();
        mailbox.post(
                () -> {
                    LeaderState leading = group.leading();
                    if (leading == null) {
                        done.completeExceptionally(new ConsensusException.NotLeader(group.liveLeader()));
                    } else {
                        action.run(leading, done);
                    }
                },
                () -> done.completeExceptionally(whyOver()));
        return done;
    }

    @Override
    public void snapshot(long index, byte[] state) {
        Snapshot snapshot = call(() -> retention.snapshot(index, state));
        context.snapshots().store(snapshot);
    }

    @Override
    public void dropPrefix(long firstIndex) {
        call(() -> retention.dropPrefix(firstIndex));
    }

    /** Runs an action on the group's thread and waits. A {@link ConsensusException} fails only the call; any other failure stops the replica. */
    private <T> T call(Supplier<T> action) {
        CompletableFuture<T> done = new CompletableFuture<>();
        mailbox.post(
                () -> {
                    try {
                        done.complete(action.get());
                    } catch (ConsensusException e) {
                        done.completeExceptionally(e);
                    } catch (RuntimeException | Error e) {
                        done.completeExceptionally(new ConsensusException.ReplicaFailed("the replica has failed", e));
                        throw e;
                    }
                },
                () -> done.completeExceptionally(whyOver()));
        try {
            return done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConsensusException why ? why : e;
        }
    }

    private void throwIfOver() {
        if (over != null) {
            throw whyOver();
        }
    }

    private ConsensusException whyOver() {
        ConsensusException why = over;
        String message = why == null ? "the replica is closed" : why.getMessage();
        return new ConsensusException.ReplicaFailed(String.valueOf(message), why == null ? null : why.getCause());
    }

    private void afterBatch() {
        group.flush();
        if (!published.isOf(group)) {
            publish();
        }
    }

    private void publish() {
        published = current();
    }

    private Published current() {
        LogState logState = context.logState();
        return new Published(
                group.role(), logState.voters(), logState.commit(), logState.highWatermark(), group.leading());
    }

    /** Stops the replica because of a fault. */
    public void fail(Exception fault) {
        mailbox.post(() -> failed(fault));
    }

    /** Stops the replica after a fault on the group's thread, because continuing could lose data or expose wrong data. */
    private void failed(Throwable fault) {
        boolean isRoutine = fault instanceof ConsensusException.Outdated;
        LOG.log(
                isRoutine ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                "Replica of " + options.spec().id() + " failed",
                fault);
        end(
                new ConsensusException.ReplicaFailed(
                        "replica of " + options.spec().id() + " failed: " + fault, fault),
                c -> c.end(new ConsensusException.ReplicaFailed(
                        "replica of " + options.spec().id() + " failed: " + fault, fault)));
        options.listener().onFailure(fault);
    }

    private void end(ConsensusException why, Consumer<RaftGroup> ending) {
        over = why;
        mailbox.stop();
        ending.accept(group);
        options.executor().execute(() -> {
            try {
                onEnd.run();
            } finally {
                ended.complete(null);
            }
        });
    }

    @Override
    public void close() {
        CompletableFuture<Void> quiet = new CompletableFuture<>();
        mailbox.post(
                () -> {
                    end(
                            new ConsensusException.ReplicaFailed("the replica is closed", null),
                            c -> c.end(
                                    new ConsensusException.Indeterminate("the replica was closed before the commit")));
                    try {
                        context.syncer().quiesce(); // the caller owns the store again
                    } finally {
                        quiet.complete(null);
                    }
                },
                () -> quiet.complete(null));
        quiet.join();
        ended.join();
    }
}

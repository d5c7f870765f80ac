package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.raft.replica.ByteBudget;
import io.gokafka.raft.replica.Mailbox;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.UncleanElection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jgroups.Message;
import org.jspecify.annotations.Nullable;

/**
 * Exposes a {@link Group} to the broker by turning calls, messages and timers into tasks in one mailbox.
 *
 * <p><b>Threading.</b> Safe for use by several threads. The library's code runs only in the mailbox, which is "the group's thread".
 */
public final class LibraryReplica implements ReplicaGroup {
    static {
        LibraryMessages.register();
    }

    private static final System.Logger LOG = System.getLogger(LibraryReplica.class.getName());
    private static final Duration TICK = Duration.ofMillis(150);

    private final ReplicaOptions options;
    private final LogId id;
    private final Runnable onEnd;
    private final Mailbox mailbox;

    /** Limits the bytes of proposals that have been accepted but have neither committed nor failed. */
    private final ByteBudget inFlight;

    private final StoreLog log;
    private final Group group;
    private final Inbox inbox;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Why the replica stopped; null while it is running. Never reset. */
    private volatile @Nullable ConsensusException over;

    private boolean tickIsScheduled;

    /**
     * Opens a replica, which does nothing before {@link #start}.
     *
     * @param onEnd is run once, when the replica has closed or failed
     */
    public LibraryReplica(ReplicaOptions options, Network network, Runnable onEnd) {
        this.options = options;
        this.id = options.spec().id();
        this.onEnd = onEnd;
        mailbox = new Mailbox(options.executor(), this::settle, this::failed);
        inFlight = new ByteBudget(options.settings().maxInFlight(), options.catchUp());
        log = new StoreLog(options, mailbox);
        group = new Group(options, log, network, mailbox);
        inbox = new Inbox(group, log);
    }

    /** Starts the replica, which first reports its recovered state to the listener. */
    public void start() {
        options.electionRate().count(options.timers().nanos());
        if (log.doubt().isOpen()) {
            mailbox.post(() -> log.doubt().start(group.recovery()));
        }
        mailbox.wake();
    }

    /** Takes a message from a broker of the view. */
    public void received(BrokerId from, Message message) {
        mailbox.post(() -> {
            if (group.raft().getAddress() == null) {
                group.viewChanged(); // the message has overtaken the first view
            }
            inbox.receive(from, message);
        });
    }

    /** Called when the reachable brokers or their addresses have changed. */
    public void viewChanged() {
        mailbox.post(group::viewChanged);
    }

    /** Periodic housekeeping. It normally posts no task for a leader, so idle groups stay cheap. */
    public void housekeep(boolean checkLeader) {
        if (group.status().role() instanceof Role.Leader leader) {
            if (UncleanElection.isLeftBehind(options.spec(), leader.term(), leader.term())) {
                mailbox.post(group.recovery()::stepDownIfLeftBehind);
            }
        } else if (checkLeader) {
            mailbox.post(group.search()::checkLeader);
        }
    }

    void fail(Exception fault) {
        mailbox.post(() -> failed(fault));
    }

    private void settle() {
        group.settle();
        if (!tickIsScheduled && group.needsTick()) {
            tickIsScheduled = true;
            group.after(TICK, () -> {
                tickIsScheduled = false;
                group.tick();
            });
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

    private Proposal propose(RecordBatch batch, long term, boolean orLater, long offset) {
        if (over != null) {
            return Proposal.failed(whyOver());
        }
        int bytes = batch.sizeInBytes();
        if (!inFlight.take(bytes, options.settings().overloadTimeout())) {
            return Proposal.failed(new ConsensusException.Overloaded("group " + id + " has too much uncommitted data"));
        }
        Proposal proposal = new Proposal(new CompletableFuture<>(), new CompletableFuture<>());
        var _ = proposal.committed().whenComplete((_, _) -> inFlight.giveBack(bytes));
        Proposals.Waiting waiting = new Proposals.Waiting(batch, term, orLater, offset, proposal);
        mailbox.post(() -> group.proposals().add(waiting), () -> waiting.fail(whyOver()));
        return proposal;
    }

    @Override
    public GroupStatus status() {
        return group.status();
    }

    @Override
    public boolean hasCaughtUp() {
        return group.hasCaughtUp();
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        return onLeader(group.confirmations()::read);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(BrokerId target) {
        return onLeader(done -> group.plans().transfer(target, done));
    }

    @Override
    public CompletableFuture<Void> changeVoters(List<BrokerId> voters) {
        List<BrokerId> wanted = List.copyOf(voters);
        return onLeader(done -> group.plans().change(wanted, done));
    }

    private <T> CompletableFuture<T> onLeader(Consumer<CompletableFuture<T>> action) {
        CompletableFuture<T> done = new CompletableFuture<>();
        mailbox.post(
                () -> {
                    if (group.status().isLeader()) {
                        action.accept(done);
                    } else {
                        done.completeExceptionally(new ConsensusException.NotLeader(group.leader()));
                    }
                },
                () -> done.completeExceptionally(whyOver()));
        return done;
    }

    @Override
    public CompletableFuture<BrokerId> leadAlone(Collection<BrokerId> replicas) {
        return recover(replicas, true);
    }

    @Override
    public CompletableFuture<BrokerId> leadAloneWithoutLoss(Collection<BrokerId> replicas) {
        return recover(replicas, false);
    }

    private CompletableFuture<BrokerId> recover(Collection<BrokerId> replicas, boolean acceptsLoss) {
        CompletableFuture<BrokerId> done = new CompletableFuture<>();
        mailbox.post(
                () -> group.recovery().election().lead(replicas, acceptsLoss, done),
                () -> done.completeExceptionally(whyOver()));
        return done;
    }

    @Override
    public void snapshot(long index, byte[] state) {
        log.snapshots()
                .store(call(() -> log.snapshotAt(index, state))); // on the caller's thread: a snapshot may be large
    }

    @Override
    public void dropPrefix(long firstIndex) {
        call(() -> {
            log.dropPrefix(firstIndex);
            return firstIndex;
        });
    }

    /** Runs an action in the mailbox and waits for it. A rejection only goes to the caller; any other exception also fails the replica. */
    private <T> T call(Supplier<T> action) {
        CompletableFuture<T> done = new CompletableFuture<>();
        mailbox.post(
                () -> {
                    try {
                        done.complete(action.get());
                    } catch (ConsensusException.Refused e) {
                        done.completeExceptionally(e);
                    } catch (RuntimeException | Error e) {
                        failed(e);
                        done.completeExceptionally(whyOver());
                    }
                },
                () -> done.completeExceptionally(whyOver()));
        try {
            return done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConsensusException why ? why : e;
        }
    }

    private ConsensusException whyOver() {
        ConsensusException why = Objects.requireNonNull(over);
        return new ConsensusException.ReplicaFailed(String.valueOf(why.getMessage()), why.getCause());
    }

    private void failed(Throwable fault) {
        if (over == null) {
            boolean isRoutine = fault instanceof ConsensusException.Outdated;
            LOG.log(
                    isRoutine ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                    "Replica of " + id + " failed",
                    fault);
            end(new ConsensusException.ReplicaFailed("replica of " + id + " failed: " + fault, fault));
            options.listener().onFailure(fault);
        }
    }

    private void end(ConsensusException why) {
        over = why;
        mailbox.stop();
        try {
            group.end(why);
        } finally {
            options.executor().execute(() -> {
                try {
                    awaitLastSync();
                    onEnd.run();
                } finally {
                    ended.complete(null);
                }
            });
        }
    }

    /** Waits for a running fsync, because the broker may close the store as soon as the replica has ended. */
    private void awaitLastSync() {
        try {
            log.awaitRunningSync();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Final fsync of " + id + " failed", e);
        }
    }

    @Override
    public void close() {
        mailbox.post(() -> end(new ConsensusException.ReplicaFailed("the replica is closed", null)));
        ended.join();
    }
}

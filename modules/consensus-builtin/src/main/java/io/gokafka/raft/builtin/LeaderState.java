package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.message.VotersValue;
import io.gokafka.raft.replica.InvariantBroken;
import io.gokafka.raft.rules.Quorum;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The leader role for one term: appends proposals, replicates them, and advances the commit index. */
final class LeaderState {
    /**
     * A pending read barrier. It completes once the term's first entry is committed and a majority has acknowledged {@code seq} or later.
     */
    private record Barrier(long seq, long deadline, CompletableFuture<Long> done) {}

    private static final long BARRIER_NANOS = 5_000_000_000L;

    private final GroupContext context;
    private final RoleChanges roles;
    private final LogState logState;
    private final Proposals proposals;
    private final long term;

    /** The index of this term's first entry, which lists the voters. The leader advances the commit index only to this index or beyond. */
    private final long termStart;

    private final Replicator replicator;

    /**
     * The progress of each other replica being replicated to, learners included. Changed only on the group's thread; {@link #matches} reads
     * it from any.
     */
    private final Map<BrokerId, Progress> others = new ConcurrentHashMap<>();

    private final List<Barrier> barriers = new ArrayList<>();
    private final LeaderConfirmation confirmation;
    private final FollowerPacing pacing;

    /** Begins a term with its first entry. */
    LeaderState(GroupContext context, RoleChanges roles, long term, List<BrokerId> voters) {
        this.context = context;
        this.roles = roles;
        this.logState = context.logState();
        this.proposals = context.proposals();
        this.term = term;
        this.replicator = new Replicator(context, roles, term, others);
        this.confirmation = new LeaderConfirmation(context, replicator, others.values());
        this.pacing = new FollowerPacing(context, replicator, others.values(), this::feed);
        RecordBatch first = VotersValue.toBatch(voters, !voters.equals(logState.voters()), context.wallMillis());
        termStart = logState.lastIndex() + 1;
        append(List.of(first));
    }

    long term() {
        return term;
    }

    long termStart() {
        return termStart;
    }

    boolean termCommitted() {
        return logState.commit() >= termStart;
    }

    @Nullable Progress progressOf(BrokerId replica) {
        return others.get(replica);
    }

    boolean feeds(Progress progress) {
        return others.get(progress.replica()) == progress;
    }

    /** The match index of each other replica. Safe to call from any thread. */
    Map<BrokerId, Long> matches() {
        Map<BrokerId, Long> matches = new HashMap<>();
        others.forEach((id, progress) -> matches.put(id, progress.match()));
        return matches;
    }

    /** Resets the progress of a replica that has become reachable or may have lost entries, and probes it. */
    void joined(BrokerId replica) {
        join(replica, logState.lastIndex() + 1);
    }

    /**
     * Adds a replica that is reachable when the term begins. It is probably missing only the term's first entry, which the first probe
     * carries.
     */
    void present(BrokerId replica) {
        join(replica, termStart);
    }

    private void join(BrokerId replica, long next) {
        Progress progress = new Progress(replica, next, replicator.comingSeq(), context.now());
        end(others.put(replica, progress));
        feed(progress);
    }

    void left(BrokerId replica) {
        end(others.remove(replica));
    }

    /** Stops replicating to a non-voter. Either it is gone permanently, or it will ask for the log when it returns. */
    void letGo(BrokerId replica) {
        context.peers().exclude(replica);
        left(replica);
    }

    private void end(@Nullable Progress before) {
        if (before != null) {
            before.end();
            replicator.stopped(before.replica());
        }
    }

    /**
     * Starts replicating to a prospective voter. A new leader does not know the learners, so the copy would otherwise wait until the
     * learner polls. A known learner is probed again unless a snapshot or throttled copy is under way, since it may have closed to delete
     * its log.
     */
    void invite(BrokerId replica) {
        Progress known = others.get(replica);
        boolean isCopying = known != null && (known.mode() == Progress.Mode.INSTALL || known.throttledCopy() != null);
        if (!isCopying && !replica.equals(context.self()) && !logState.voters().contains(replica)) {
            context.peers().include(replica);
            joined(replica);
        }
    }

    /** Handles a leader query from a replica that has just opened or sees no leader. */
    void asked(BrokerId replica) {
        Progress progress = others.get(replica);
        if (progress != null && progress.mode() == Progress.Mode.STREAM) {
            replicator.ask(progress, replicator.nextSeq(), commitToShow(progress));
        } else {
            joined(replica);
        }
    }

    void feed(Progress progress) {
        if (feeds(progress)) {
            replicator.feed(progress, commitToShow(progress));
        }
    }

    /** The commit index for followers: 0 until the term's first entry is committed (Raft, section 5.4.2). */
    long commitToShow() {
        return termCommitted() ? logState.commit() : 0;
    }

    /**
     * Like {@link #commitToShow()}, but 0 for a replica that may be blank, until enough voters have confirmed this leader since it joined.
     * A blank replica takes the first non-zero commit index as its recovery goal, so that index must not come from a deposed leader.
     */
    long commitToShow(Progress to) {
        long commit = commitToShow();
        if (commit == 0 || !(to.voting() || confirmation.isEnoughFor(to))) {
            return 0;
        }
        to.toldGoal();
        return commit;
    }

    /** Appends the queued proposals if {@code takeNew}, sends entries, requests an fsync, and advances the commit index. */
    void flush(boolean takeNew) {
        if (takeNew && proposals.hasQueued()) {
            appendQueued();
        }
        if (takeNew) {
            pacing.feedNeeded();
        } else {
            others.values().forEach(this::feed); // a successor needs the whole log
        }
        if (logState.durable() < logState.lastIndex()) {
            context.syncer().request(logState.lastIndex());
        }
        advanceCommit();
    }

    private void appendQueued() {
        List<Proposals.Pending> taken = proposals.takeQueued(
                term, logState.endOffset(), () -> new ConsensusException.NotLeader(Optional.of(context.self())));
        if (!taken.isEmpty()) {
            long first = logState.lastIndex() + 1;
            try {
                append(taken.stream().map(Proposals.Pending::batch).toList());
            } catch (RuntimeException | Error fault) {
                // Nobody else would fail these proposals: they are neither queued nor recorded as appended.
                taken.forEach(p -> p.fail(new ConsensusException.Indeterminate("the append failed: " + fault)));
                throw fault;
            }
            proposals.appended(taken, first, term);
        }
    }

    private void append(List<RecordBatch> batches) {
        long first = logState.lastIndex() + 1;
        long prevTerm = logState.end().term();
        List<ByteBuffer> buffers = new ArrayList<>(batches.size());
        for (RecordBatch batch : batches) {
            batch.assign(0, term); // the log sets the offset
            buffers.add(batch.buffer());
        }
        logState.append(buffers);
        replicator.remember(first, prevTerm, buffers);
    }

    void onAck(BrokerId from, RaftMessage.AppendAck ack) {
        Progress progress = others.get(from);
        if (progress == null) {
            return;
        }
        if (ack.match() > logState.lastIndex()) {
            throw new InvariantBroken(from + " acknowledged index " + ack.match()
                    + " of this leader's log, which ends at " + logState.lastIndex());
        }
        pacing.acknowledges(progress, ack.match());
        progress.acked(ack.seq(), ack.match(), ack.voting(), context.now());
        if (!ack.voting()) {
            confirmation.askOnce(progress, commitToShow());
        }
        completeBarriers();
        if (!ack.voting() && confirmation.isImpossible()) {
            roles.stepDown("a majority of the voters have lost their disks");
        }
    }

    void onNack(BrokerId from, RaftMessage.AppendNack nack) {
        Progress progress = others.get(from);
        if (progress == null || progress.isStale(nack.seq())) {
            return;
        }
        if (nack.tryAt() > logState.lastIndex()) {
            // The follower has committed entries beyond the end of this log. Sending a term that cannot match at that
            // index makes it detect the divergence.
            context.transport()
                    .send(from, new RaftMessage.AppendEntries(term, nack.seq(), nack.tryAt(), 0, 0, 0, false));
        } else if (nack.tryAt() < progress.match()) {
            joined(from); // the replica was reopened, and has lost acknowledged entries
        } else {
            progress.heard(nack.seq(), context.now());
            progress.probeFrom(nack.tryAt() + 1);
        }
    }

    void onInstallAck(BrokerId from, RaftMessage.InstallAck ack) {
        Progress progress = others.get(from);
        if (progress != null) {
            progress.heard(ack.seq(), context.now());
            replicator.installAcked(progress, ack, commitToShow(progress));
        }
    }

    private void advanceCommit() {
        long commit = Quorum.commitIndex(logState.voters(), this::durableAt, termStart, logState.commit());
        if (context.commitTo(commit)) {
            proposals.committedUpTo(commit);
            completeBarriers();
            pacing.feedNeeded();
        }
        long everywhere = logState.commit();
        for (Progress progress : others.values()) {
            if (progress.mode() == Progress.Mode.STREAM && !progress.hasThrottledBacklog()) {
                everywhere = Math.min(everywhere, progress.next() - 1);
            }
        }
        replicator.forgetUpTo(context.options().catchUp().cachesTooMuch() ? logState.commit() : everywhere);
    }

    private long durableAt(BrokerId voter) {
        if (voter.equals(context.self())) {
            return logState.durable();
        }
        Progress progress = others.get(voter);
        return progress == null ? 0 : progress.countedMatch();
    }

    /**
     * ReadIndex (Raft dissertation, section 6.4): a round of acknowledgements proves that no newer leader exists yet. A blank replica's
     * response proves nothing, because it may have helped to elect another leader.
     */
    void readBarrier(CompletableFuture<Long> done) {
        long seq = replicator.nextSeq();
        barriers.add(new Barrier(seq, context.now() + BARRIER_NANOS, done));
        askAll(seq);
        completeBarriers();
        context.ticker().soon();
    }

    private void completeBarriers() {
        if (barriers.isEmpty() || !termCommitted()) {
            return;
        }
        barriers.removeIf(barrier -> {
            boolean confirmed = confirmation.isSince(barrier.seq());
            if (confirmed) {
                barrier.done().complete(logState.commit());
            }
            return confirmed;
        });
    }

    /** Resends messages that seem lost. Returns whether another tick is needed. */
    boolean tick() {
        boolean busy = false;
        for (Progress progress : others.values()) {
            if (progress.isSilent(context.now()) && !logState.voters().contains(progress.replica())) {
                letGo(progress.replica());
                continue;
            }
            if (progress.isOverdue(context.now())) {
                progress.probeFrom(progress.mode() == Progress.Mode.STREAM ? progress.match() + 1 : progress.next());
            }
            if (!pacing.holds(progress)) {
                feed(progress);
                replicator.tellCommit(progress, commitToShow(progress));
            }
            busy |= !progress.isIdle();
        }
        busy |= confirmation.ask(commitToShow());
        repeatBarriers();
        return busy || !barriers.isEmpty();
    }

    private void repeatBarriers() {
        barriers.removeIf(b -> context.now() > b.deadline()
                && b.done().completeExceptionally(new ConsensusException.NotLeader(Optional.empty())));
        if (!barriers.isEmpty()) {
            askAll(replicator.nextSeq());
        }
    }

    private void askAll(long seq) {
        others.values().forEach(p -> replicator.ask(p, seq, commitToShow(p)));
    }

    /** Ends the leadership, and fails the waiting read barriers. */
    void end(ConsensusException why) {
        barriers.forEach(b -> b.done().completeExceptionally(why));
        barriers.clear();
        others.values().forEach(this::end);
        others.clear();
        replicator.forgetUpTo(Long.MAX_VALUE);
    }
}

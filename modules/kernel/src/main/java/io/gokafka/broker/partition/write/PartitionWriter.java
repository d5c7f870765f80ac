package io.gokafka.broker.partition.write;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.partition.replica.Deadlines;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.StateTracker;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.time.Deadline;
import io.gokafka.common.topic.KeyStamp;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The produce path of one partition: validates a batch, drops duplicates, proposes it, and responds as {@code acks} requires.
 *
 * <p>Threading: safe for use by several threads. The lock keeps sequence checks and proposals in the same order. It stays held while
 * consensus applies backpressure, which therefore slows every producer that needs it. A batch only waits a few seconds for the lock,
 * because it holds memory that all partitions share. The group's thread must never take the lock, because it is the thread that relieves
 * the backpressure.
 */
public final class PartitionWriter {
    private static final Duration REPEATED_WAIT = Duration.ofSeconds(30);

    /** The longest wait for the lock. Equals the default overload timeout of consensus. */
    private static final Duration MAX_TURN = Duration.ofSeconds(5);

    /** Added to the timeout, so that {@link InSyncReplicas} reports too few replicas before the general timeout fires. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private final TopicPartition name;
    private final Replica replica;
    private final StateTracker tracker;
    private final PartitionServices services;
    private final LongSupplier logStart;
    private final Supplier<TopicConfig> config;
    private final InSyncReplicas inSync;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final SequenceGate gate = new SequenceGate();
    private final SequenceGaps gaps;
    private final CheckedProposals proposals;
    private final KeyGate keys;
    private final TransactionGate transactions = new TransactionGate();
    private final MarkerWriter markers;
    private final CopyWriter copy;
    private final UncommittedBytes uncommitted;
    private final SkippedOffsets skipped;

    public PartitionWriter(
            TopicPartition name,
            Replica replica,
            StateTracker tracker,
            PartitionServices services,
            Supplier<TopicConfig> config,
            CopyWriter copy) {
        this.copy = copy;
        this.uncommitted = new UncommittedBytes(services.freeSpace());
        this.skipped = new SkippedOffsets(replica, services);
        this.name = name;
        this.gaps = new SequenceGaps(replica, tracker, services);
        this.proposals = new CheckedProposals(replica);
        this.keys = new KeyGate(name.toString(), tracker, proposals, services.clock());
        this.markers = new MarkerWriter(replica, tracker, services, lock, transactions, proposals);
        this.replica = replica;
        this.tracker = tracker;
        this.logStart = tracker::logStart;
        this.services = services;
        this.config = config;
        this.inSync = new InSyncReplicas(replica, services.reachable());
    }

    /** Records who sent a batch, so that a warning can identify the client that is filling the broker's tables; cheap. */
    public void noteSender(RecordBatch batch, RequestContext client) {
        services.tables().noteSender(batch, client);
    }

    /** Keeps records from getting an offset below this one. */
    public void skipBelow(long offset) {
        skipped.skipBelow(offset);
    }

    /** The producers whose batches were rejected. */
    public RefusedBatches refusals() {
        return gaps.refusals();
    }

    /** Appends a batch outside of transactions; the future fails with {@link RequestException} or {@link ConsensusException}. */
    public CompletableFuture<Produce.Result> produce(RecordBatch batch, Acks acks, Duration timeout) {
        return produce(batch, acks, timeout, Optional.empty());
    }

    /** Appends a batch. A transactional batch needs its {@code transaction}. */
    public CompletableFuture<Produce.Result> produce(
            RecordBatch batch, Acks acks, Duration timeout, Optional<TransactionRef> transaction) {
        if (copy.isReadOnly()) {
            return copy.refuse("records cannot be produced");
        }
        long now = services.clock().millis();
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID || KeyStamp.isOn(batch)) {
            return append(batch, acks, timeout, transaction, now);
        }
        gaps.arrived(batch, now);
        try {
            return append(batch, acks, timeout, transaction, now);
        } catch (RuntimeException refusal) {
            gaps.refused(batch, refusal);
            throw refusal;
        }
    }

    private CompletableFuture<Produce.Result> append(
            RecordBatch sent, Acks acks, Duration timeout, Optional<TransactionRef> transaction, long now) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "the produce timeout must be greater than 0");
        }
        Duration wait = Deadlines.within(timeout);
        TopicConfig topic = config.get();
        RecordBatch batch = check(sent, topic, now);
        if (batch.isTransactional() && transaction.isEmpty()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the batch is transactional, but the request does not specify a transaction");
        }
        Optional<AppendCheck> closed = services.gate().checkOf(name.topic());
        if (closed.isPresent() && !isRetry(batch)) {
            closed.get().check(name, topic, batch, wait);
        }
        if (!topic.checked().isEmpty() && !isRetry(batch)) {
            services.checks().check(name, topic, batch, wait);
        }
        if (!services.freeSpace().allowsLeaderAppend(batch.sizeInBytes())) {
            throw new RequestException(
                    ErrorCode.DISK_FULL,
                    "the partition leader's disk is full, so nothing was written; try again once space is freed");
        }
        if (topic.tiering().isOn() && replica.lacksRoomToCommit(services.reachable())) {
            // More uncommitted records would block the entries that let the replicas free their disks.
            throw new RequestException(
                    ErrorCode.DISK_FULL,
                    "the followers' disks are full, so nothing was written; try again once space is freed");
        }
        skipped.awaitWritten(Deadlines.shorter(wait, MAX_TURN));
        boolean needsMore = acks == Acks.ALL && inSync.needsMoreThanCommit(topic.minInSync());
        if (acks == Acks.ALL) {
            replica.waits().ofAll(needsMore, now);
        } else {
            replica.waits().ofLeaderAtMost(now);
        }
        long appendTime = -1;
        if (topic.timestamps().logAppendTime()) {
            batch.stampAppendTime(now);
            appendTime = now;
        }
        Proposal proposal = topic.tiering().isOn()
                ? uncommitted.propose(batch, Deadlines.shorter(wait, MAX_TURN), () -> propose(batch, transaction, wait))
                : propose(batch, transaction, wait);
        return switch (acks) {
            case NONE -> CompletableFuture.completedFuture(new Produce.Result(-1, logStart.getAsLong()));
            case LEADER -> answer(proposal.appended(), appendTime, wait);
            case ALL ->
                needsMore
                        ? answer(awaitInSyncReplicas(proposal, topic.minInSync(), wait), appendTime, wait.plus(GRACE))
                        : answer(proposal.committed(), appendTime, wait);
        };
    }

    /** Rechecks a rejected timestamp in case all clocks jumped together, as when a laptop wakes up. Producers do not retry this error. */
    private RecordBatch check(RecordBatch sent, TopicConfig topic, long now) {
        try {
            return BatchRules.check(sent, topic, now, name.topic());
        } catch (RequestException e) {
            if (e.code() != ErrorCode.INVALID_TIMESTAMP) {
                throw e;
            }
            return BatchRules.check(sent, topic, services.clock().millisAfterJump(), name.topic());
        }
    }

    /** Whether the batch is a retry of one that is appended or in flight. A retry must be accepted even if a check would now reject it. */
    private boolean isRetry(RecordBatch batch) {
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID) {
            return false;
        }
        if (KeyStamp.isOn(batch)) {
            return keys.isRetry(batch);
        }
        SequenceGate.Verdict verdict = gate.check(batch, tracker.producers()::get);
        return verdict instanceof SequenceGate.Verdict.Appended || verdict instanceof SequenceGate.Verdict.InFlight;
    }

    private CompletableFuture<Proposal.Entry> awaitInSyncReplicas(Proposal proposal, int replicas, Duration wait) {
        Deadline deadline = Deadline.in(wait);
        return proposal.committed()
                .thenCombine(proposal.appended(), (entry, same) -> entry)
                .thenCompose(entry -> inSync.await(entry, replicas, deadline.remaining()));
    }

    private Proposal propose(RecordBatch batch, Optional<TransactionRef> transaction, Duration wait) {
        if (KeyStamp.isOn(batch)) {
            return asLeader(
                    wait,
                    leader -> keys.propose(batch, base -> repeated(base, base + batch.recordCount(), leader)),
                    Proposal::failed);
        }
        if (batch.producerId() != RecordBatch.NO_PRODUCER_ID) {
            return proposeOnce(new Submission(batch, transaction, wait));
        }
        if (!replica.isLeader()) {
            return Proposal.failed(
                    new ConsensusException.NotLeader(replica.role().leader()));
        }
        return replica.propose(batch, ReplicaGroup.ANY_TERM); // no check depends on the term
    }

    /** See {@code TopicLog.sealKeys}. */
    public CompletableFuture<KeyStamp.Lookup> sealKeys(long id, int partitions) {
        if (copy.isReadOnly()) {
            return copy.refuse("records cannot be produced");
        }
        CompletableFuture<Proposal.Entry> sealed =
                asLeader(MAX_TURN, _ -> keys.seal(partitions), CompletableFuture::failedFuture);
        // Not on the group's thread, because the lookup may have to rebuild the partition's state.
        return sealed.thenApplyAsync(
                _ -> keys.lookUp(id, partitions), task -> services.background().run("keys-" + name, task));
    }

    /** Runs a check and its proposal under the lock. */
    private <T> T asLeader(Duration wait, Function<Role.Leader, T> step, Function<ConsensusException, T> failed) {
        if (!tryLock(wait)) {
            return failed.apply(overloaded());
        }
        try {
            if (!(replica.role() instanceof Role.Leader leader)) {
                return failed.apply(
                        new ConsensusException.NotLeader(replica.role().leader()));
            }
            proposals.beginCheck(leader);
            return step.apply(leader);
        } finally {
            lock.unlock();
        }
    }

    private ConsensusException overloaded() {
        return new ConsensusException.Overloaded(
                replica.id() + " is overloaded: other batches are queued ahead of this one; try again later");
    }

    /** Writes that a transaction has ended; see {@code HostedPartition.endTransaction}. */
    public CompletableFuture<Void> endTransaction(TransactionMarker marker) {
        return markers.write(marker);
    }

    private Proposal proposeOnce(Submission submission) {
        if (!tryLock(submission.timeout())) {
            gaps.refused(submission.batch());
            return Proposal.failed(overloaded());
        }
        try {
            return inOrder(submission);
        } finally {
            lock.unlock();
        }
    }

    /** Queues the batch behind any batches of its producer that are waiting for the coordinator, or else processes it immediately. */
    private Proposal inOrder(Submission submission) {
        Optional<TransactionGate.Question> question = transactions.question(submission.batch());
        return question.isPresent() ? question.get().add(submission) : decide(submission);
    }

    private Proposal decide(Submission submission) {
        RecordBatch batch = submission.batch();
        if (!(replica.role() instanceof Role.Leader leader)) {
            return Proposal.failed(
                    new ConsensusException.NotLeader(replica.role().leader()));
        }
        long checkedTerm = proposals.beginCheck(leader);
        gate.enterTerm(checkedTerm);
        transactions.enterTerm(checkedTerm);
        SequenceGate.Verdict verdict = gate.check(batch, tracker.producers()::get);
        return switch (verdict) {
            case SequenceGate.Verdict.Next() -> proposeNext(submission);
            case SequenceGate.Verdict.InFlight(Proposal proposal) -> taken(batch, proposal);
            case SequenceGate.Verdict.Appended(long base, long next) -> taken(batch, repeated(base, next, leader));
            case SequenceGate.Verdict.OutOfOrder(int expected) ->
                gaps.ofKnownProducer(submission, expected, leader.term()).orElseGet(() -> proposeNext(submission));
            case SequenceGate.Verdict.Unknown() ->
                gaps.ofUnknownProducer(submission, leader.term()).orElseGet(() -> proposeNext(submission));
            case SequenceGate.Verdict.Fenced(short current) ->
                throw new RequestException(
                        ErrorCode.PRODUCER_FENCED,
                        "producer " + batch.producerId() + " is now at epoch " + current + ", not "
                                + batch.producerEpoch());
        };
    }

    private Proposal taken(RecordBatch batch, Proposal proposal) {
        if (!proposal.committed().isCompletedExceptionally()) {
            gaps.taken(batch);
        }
        return proposal;
    }

    private boolean tryLock(Duration wait) {
        try {
            return lock.tryLock(Deadlines.shorter(wait, MAX_TURN).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Proposal proposeNext(Submission submission) {
        RecordBatch batch = submission.batch();
        if (!tracker.hasRoomFor(batch)) {
            throw tracker.budget().refuseProducer(name.toString());
        }
        if (batch.isTransactional()) {
            if (!transactions.isOpen(batch, tracker.transactions())) {
                return ask(submission);
            }
        } else if (tracker.hasOpenTransaction()
                && tracker.transactions().open(batch.producerId()).isPresent()) {
            throw new RequestException(
                    ErrorCode.INVALID_TRANSACTION_STATE,
                    "producer " + batch.producerId()
                            + " has an open transaction on this partition, so its records must be part of that transaction");
        }
        Proposal proposal = taken(batch, proposals.propose(batch));
        gate.proposed(batch, proposal);
        var _ = proposal.committed().whenComplete((entry, fault) -> {
            if (fault != null) {
                gaps.refused(batch); // before the gate forgets the batch, which makes the next one out of order
            }
            gate.settled(batch.producerId(), proposal);
        });
        return proposal;
    }

    private Proposal ask(Submission submission) {
        if (!tracker.budget().hasRoomForTransaction()) {
            throw tracker.budget().refuseTransaction(name.toString());
        }
        TransactionGate.Question question = transactions.ask(submission.batch());
        Proposal outcome = question.add(submission);
        ask(question);
        return outcome;
    }

    /** The coordinator's response may arrive on any thread, which must not wait for the lock, so a background task handles it. */
    private void ask(TransactionGate.Question question) {
        Submission first = question.first();
        CompletableFuture<Long> answer =
                services.transactions().check(first.transaction().orElseThrow(), question.producer(), name);
        var _ = services.background()
                .orTimeout(answer, first.timeout())
                .whenComplete((number, fault) -> services.background()
                        .run("transaction-" + name, () -> answered(question, Optional.ofNullable(fault))));
    }

    private void answered(TransactionGate.Question question, Optional<Throwable> fault) {
        lock.lock();
        try {
            if (fault.isPresent()) {
                transactions.forget(question);
                RuntimeException why = TransactionFaults.ofProduce(fault.get());
                question.waiting().forEach(waiting -> refuse(waiting, why));
            } else {
                confirmed(question);
            }
        } finally {
            lock.unlock();
        }
    }

    private void confirmed(TransactionGate.Question question) {
        markers.abortForgotten(question.producer());
        if (transactions.confirm(question)) {
            question.waiting().forEach(this::goOn);
        } else {
            ask(question);
        }
    }

    private void goOn(TransactionGate.Waiting waiting) {
        try {
            waiting.follow(inOrder(waiting.batch()));
        } catch (RuntimeException refused) {
            refuse(waiting, refused);
        }
    }

    private void refuse(TransactionGate.Waiting waiting, RuntimeException why) {
        gaps.refused(waiting.batch().batch());
        waiting.fail(why);
    }

    /** A duplicate of a batch in the log is acknowledged when the original is committed. */
    private Proposal repeated(long baseOffset, long nextOffset, Role.Leader leader) {
        Proposal.Entry entry = new Proposal.Entry(-1, leader.term(), baseOffset);
        CompletableFuture<Proposal.Entry> committed = CommitWait.start(
                        replica, leader.term(), nextOffset, REPEATED_WAIT, services.background())
                .thenApply(isCommitted -> {
                    if (!isCommitted) {
                        throw new ConsensusException.Indeterminate("a retried batch was not committed in time");
                    }
                    return entry;
                });
        return new Proposal(CompletableFuture.completedFuture(entry), committed);
    }

    private CompletableFuture<Produce.Result> answer(
            CompletableFuture<Proposal.Entry> outcome, long appendTime, Duration wait) {
        CompletableFuture<Produce.Result> answer =
                outcome.thenApply(entry -> new Produce.Result(entry.baseOffset(), logStart.getAsLong(), appendTime));
        return Deadlines.indeterminateAfter(answer, wait, services.background());
    }
}

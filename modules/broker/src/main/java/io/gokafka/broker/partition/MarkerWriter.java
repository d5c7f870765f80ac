package io.gokafka.broker.partition;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes the markers that end transactions in a partition, on its leader. A marker that comes again is not written twice.
 *
 * <p>Threading: safe for use by several threads. Markers take their turns with batches, so that no batch gets behind the marker of its transaction.
 */
final class MarkerWriter {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Replica replica;
    private final StateTracker tracker;
    private final PartitionServices services;
    private final ReentrantLock turns;
    private final TransactionGate gate;
    private final CheckedProposals proposals;

    /**
     * Writes to the partition of a {@link PartitionWriter}.
     *
     * @param turns its lock, which guards the gate and the proposals
     */
    MarkerWriter(
            Replica replica,
            StateTracker tracker,
            PartitionServices services,
            ReentrantLock turns,
            TransactionGate gate,
            CheckedProposals proposals) {
        this.replica = replica;
        this.tracker = tracker;
        this.services = services;
        this.turns = turns;
        this.gate = gate;
        this.proposals = proposals;
    }

    /** Completes when the marker is committed, now or before. */
    CompletableFuture<Void> write(TransactionMarker marker) {
        if (!replica.hasBegun()) {
            return refused(ErrorCode.NO_LEADER, "the partition's first leader is about to take over");
        }
        if (!takeTurn()) {
            return refused(ErrorCode.OVERLOADED, replica.id() + " cannot take a marker at the moment");
        }
        try {
            if (!(replica.role() instanceof Role.Leader leader) || !replica.isLeaderReady()) {
                return CompletableFuture.failedFuture(
                        new ConsensusException.NotLeader(replica.role().leader()));
            }
            gate.enterTerm(proposals.beginCheck(leader));
            Optional<TransactionGate.Ending> underWay = gate.ending(marker.producerId());
            if (underWay.isPresent()) {
                return underWay.get().number() == marker.number()
                        ? committed(underWay.get().proposal())
                        : refused(ErrorCode.OVERLOADED, "another marker of the same producer is on its way");
            }
            return isRepeated(marker) ? confirmRepeated(marker, leader.term()) : append(marker);
        } finally {
            turns.unlock();
        }
    }

    private boolean takeTurn() {
        try {
            return turns.tryLock(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** An operator who ends a transaction does not know its number; then it is the one that is open, if no later instance has begun that. */
    private boolean isRepeated(TransactionMarker marker) {
        Optional<ProducerEntry> known = tracker.producers().get(marker.producerId());
        if (known.filter(producer -> marker.producerEpoch() < producer.epoch()).isPresent()) {
            return true;
        }
        return marker.number() == 0
                ? tracker.transactions().open(marker.producerId()).isEmpty()
                : known.filter(producer -> marker.number() <= producer.lastEnd().number())
                        .isPresent();
    }

    /**
     * Aborts what an earlier instance of a producer has left open here, before a later one writes; for who has the turn. The coordinator has confirmed the
     * later one's transaction, so it knows of none before: its log has lost that. The end of the new transaction would end both.
     */
    void abortForgotten(ProducerIdentity later) {
        if (!(replica.role() instanceof Role.Leader leader)) {
            return;
        }
        gate.enterTerm(proposals.beginCheck(leader));
        boolean isForgotten = tracker.transactions()
                .open(later.id())
                .filter(open -> open.epoch() < later.epoch())
                .isPresent();
        if (isForgotten && gate.ending(later.id()).isEmpty()) {
            var _ = append(new TransactionMarker(later.id(), later.epoch(), false, 0, 0));
        }
    }

    /** A marker without a number counts as repeated when nothing is open here, which a leader that was replaced cannot know. */
    private CompletableFuture<Void> confirmRepeated(TransactionMarker marker, long term) {
        return marker.number() == 0 ? replica.readBarrier().thenCompose(_ -> allCommitted(term)) : allCommitted(term);
    }

    /** The marker is in the log, but may not be committed yet. Until then it may be taken back, and the coordinator must not rely on it. */
    private CompletableFuture<Void> allCommitted(long term) {
        long end = replica.log().bounds().endOffset();
        return CommitWait.start(replica, term, end, PATIENCE, services.background())
                .thenAccept(isCommitted -> {
                    if (!isCommitted) {
                        throw new RequestException(ErrorCode.INDETERMINATE, "a marker was not committed in time");
                    }
                });
    }

    private CompletableFuture<Void> append(TransactionMarker marker) {
        Proposal proposal = proposals.propose(marker.toBatch(timeOf(marker)));
        gate.ends(marker, proposal);
        return committed(proposal);
    }

    private static CompletableFuture<Void> committed(Proposal proposal) {
        return proposal.committed().thenAccept(entry -> {});
    }

    /** A marker has the time of its producer's last record. So a search by time finds the record, and retention is not held up. */
    private long timeOf(TransactionMarker marker) {
        return tracker.producers()
                .get(marker.producerId())
                .map(ProducerEntry::lastTimestamp)
                .filter(time -> time >= 0)
                .orElseGet(() -> services.clock().millis());
    }

    private static CompletableFuture<Void> refused(ErrorCode code, String why) {
        return CompletableFuture.failedFuture(new RequestException(code, why + "; try again"));
    }
}

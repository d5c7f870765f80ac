package io.gokafka.broker.partition;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A partition as the copy of another cluster's partition. A copy takes offsets from one {@link CopySession} at a time, and from nobody else.
 * The promotion ends that for good.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class CopyWriter {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final TopicPartition name;
    private final Replica replica;
    private final StateTracker tracker;
    private final CopyPositions positions;
    private final PartitionServices services;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable CopySession session;

    CopyWriter(TopicPartition name, Replica replica, StateTracker tracker, PartitionServices services) {
        this.name = name;
        this.replica = replica;
        this.tracker = tracker;
        this.positions = tracker.copy();
        this.services = services;
    }

    /** Whether the partition is a copy whose promotion is not known to be committed; cheap. */
    public boolean isReadOnly() {
        return positions.isReadOnly();
    }

    /** Where the copying ended, once the promotion is committed. */
    public Optional<CopyHistory.Seal> promotion() {
        return positions.isPromoted() ? tracker.copyHistory().flatMap(CopyHistory::seal) : Optional.empty();
    }

    /** Whether the promotion has begun in this replica's log, so that only {@link #promote} can go on. */
    public boolean isSealed() {
        return tracker.copyHistory().flatMap(CopyHistory::seal).isPresent();
    }

    /** The offset after the last committed one that came from the source. */
    public long copiedEnd() {
        long committed = replica.highWatermark().offset();
        return tracker.copyHistory()
                .flatMap(CopyHistory::seal)
                .map(seal -> Math.min(seal.endOffset(), committed))
                .orElse(committed);
    }

    /** Whether a transaction has no committed marker; cheap. */
    public boolean hasOpenTransaction() {
        return tracker.hasOpenTransaction();
    }

    /** The offset below which this cluster's compaction may have removed records. */
    public long compactedTo() {
        return tracker.compactionMark().upTo();
    }

    /**
     * Closes the previous session, and begins a new session at the log's end. Never blocks.
     *
     * @return empty when the partition is no copy, its promotion has begun, this replica is no ready leader, or a proposal is still under way
     */
    public Optional<CopySession> begin() {
        if (!lock.tryLock()) {
            return Optional.empty();
        }
        try {
            return next().filter(CopyWriter::mayCopy);
        } finally {
            lock.unlock();
        }
    }

    private static boolean mayCopy(CopySession session) {
        return session.history().map(history -> history.seal().isEmpty()).orElse(session.firstOffset() == 0);
    }

    /**
     * Stops the copying, aborts the open transactions and lets clients write. Blocks until that is committed. A later call, also on a
     * later leader, completes a promotion that has failed.
     *
     * @return whether the partition is writable; false when this replica is no ready leader, or a proposal is still under way
     * @throws ConsensusException when an entry fails; or {@link RequestException} when its commit takes too long
     */
    public boolean promote() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            awaitSettled();
            Optional<CopySession> last = next();
            if (last.isPresent()) {
                try (CopySession ending = last.get()) {
                    if (ending.history().filter(CopyHistory::isPromoted).isEmpty()) {
                        ending.promote();
                    }
                }
            }
            return !isReadOnly();
        } finally {
            lock.unlock();
        }
    }

    private void awaitSettled() throws InterruptedException {
        if (session != null) {
            session.close();
            try {
                services.background()
                        .orTimeout(session.settled().copy(), PATIENCE)
                        .get();
            } catch (ExecutionException timeIsUp) {
                // The caller finds the proposals still under way.
            }
        }
    }

    /** The term is read before the log. If the log changes under another leader meanwhile, consensus refuses the session's proposals. */
    private Optional<CopySession> next() {
        if (session != null) {
            session.close();
            if (!session.settled().isDone()) {
                return Optional.empty();
            }
        }
        if (!(replica.role() instanceof Role.Leader leader) || !replica.isLeaderReady() || !isReadOnly()) {
            return Optional.empty();
        }
        session = new CopySession(replica, tracker, services, leader.term());
        return Optional.of(session);
    }

    /**
     * Refuses a client's change to a read-only copy.
     *
     * @param what the change, as "records cannot be produced"
     */
    <T> CompletableFuture<T> refuse(String what) {
        return confirmReadOnly().thenApply(_ -> {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "topic '" + name.topic() + "' is a read-only copy that a link keeps, so " + what
                            + " here: use the source cluster, or promote the topic with 'gokafka links promote'");
        });
    }

    /**
     * A coordinator here sends its marker also to a partition that has refused the transaction's records. That marker counts as written, and
     * takes no offset. An operator's marker, which has no number, is refused.
     */
    CompletableFuture<Void> skipMarker(TransactionMarker marker) {
        return marker.number() == 0 ? refuse("transactions cannot be aborted") : confirmReadOnly();
    }

    /** Proves the leadership first, because clients do not retry the refusal. A replaced or new leader may not know of a promotion. */
    private CompletableFuture<Void> confirmReadOnly() {
        return LeadershipProof.of(replica).thenRun(() -> {
            if (!isReadOnly()) {
                throw new RequestException(ErrorCode.NO_LEADER, name + " has just been promoted; try again");
            }
        });
    }
}

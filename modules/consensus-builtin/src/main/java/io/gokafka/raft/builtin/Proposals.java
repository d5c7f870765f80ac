package io.gokafka.raft.builtin;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.common.thread.DeferredWakeUps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * A leader's proposals that are waiting to be appended or committed. They survive a new term under the same leader. Confined to the group's
 * thread.
 */
final class Proposals {
    /** A proposal that may get any base offset. */
    static final long ANY_OFFSET = -1;

    private static final long NOT_LEADING = Long.MAX_VALUE;

    /** A proposal, and its position in the log once appended. */
    static final class Pending {
        private final RecordBatch batch;
        private final Proposal proposal;
        private final long expectedTerm;
        private final boolean fitsLaterTerms;
        private final long expectedOffset;
        private long index;
        private long term;
        private long baseOffset;

        /**
         * @param fitsLaterTerms whether a later term is accepted too, if this replica has led without interruption
         * @param expectedOffset the base offset that the batch must get, or {@link #ANY_OFFSET}
         */
        Pending(RecordBatch batch, Proposal proposal, long expectedTerm, boolean fitsLaterTerms, long expectedOffset) {
            this.expectedOffset = expectedOffset;
            this.batch = batch;
            this.proposal = proposal;
            this.expectedTerm = expectedTerm;
            this.fitsLaterTerms = fitsLaterTerms;
        }

        private boolean fits(long leadersTerm) {
            return expectedTerm == ReplicaGroup.ANY_TERM || expectedTerm == leadersTerm;
        }

        private boolean fitsLater(long ledSince, long leadersTerm) {
            return fitsLaterTerms && ledSince <= expectedTerm && expectedTerm < leadersTerm;
        }

        RecordBatch batch() {
            return batch;
        }

        private Proposal.Entry entry() {
            return new Proposal.Entry(index, term, baseOffset);
        }

        void fail(ConsensusException why) {
            proposal.appended().completeExceptionally(why);
            proposal.committed().completeExceptionally(why);
        }
    }

    /** The proposals that are not in the log yet, in arrival order. If leadership is lost, they have definitely failed. */
    private final List<Pending> queued = new ArrayList<>();

    /** The proposals that are in the log but not committed, in index order. If leadership is lost, their outcome is unknown. */
    private final Deque<Pending> appended = new ArrayDeque<>();

    /** The appended proposals that are not yet durable on the leader, in index order. The followers may have committed some already. */
    private final Deque<Pending> undurable = new ArrayDeque<>();

    /** The first term of this replica's current uninterrupted leadership, or {@link #NOT_LEADING}. */
    private long ledSince = NOT_LEADING;

    /** This replica begins to lead a term. */
    void beginTerm(long term) {
        ledSince = Math.min(ledSince, term);
    }

    void queue(Pending pending) {
        queued.add(pending);
    }

    boolean hasQueued() {
        return !queued.isEmpty();
    }

    /** Takes the queued proposals, for an immediate append at {@code endOffset}. A proposal that expects another term or offset fails. */
    List<Pending> takeQueued(long term, long endOffset, Supplier<ConsensusException> ofOtherTerms) {
        List<Pending> fitting = new ArrayList<>(queued.size());
        long offset = endOffset;
        for (Pending pending : takeAllQueued()) {
            if (!pending.fits(term) && !pending.fitsLater(ledSince, term)) {
                pending.fail(ofOtherTerms.get());
            } else if (pending.expectedOffset != ANY_OFFSET && pending.expectedOffset != offset) {
                pending.fail(new ConsensusException.Refused(
                        "the batch is for offset " + pending.expectedOffset + ", but the log ends at " + offset, null));
            } else {
                fitting.add(pending);
                offset += pending.batch.lastOffsetDelta() + 1L;
            }
        }
        return fitting;
    }

    private List<Pending> takeAllQueued() {
        List<Pending> all = List.copyOf(queued);
        queued.clear();
        return all;
    }

    /** Records that the taken proposals were appended, beginning at {@code firstIndex}. */
    void appended(List<Pending> taken, long firstIndex, long term) {
        long index = firstIndex;
        for (Pending pending : taken) {
            pending.index = index++;
            pending.term = term;
            pending.baseOffset = pending.batch.baseOffset();
            appended.addLast(pending);
            undurable.addLast(pending);
        }
    }

    /** The leader's own log is durable up to an index. */
    void durableUpTo(long index) {
        while (!undurable.isEmpty() && undurable.getFirst().index <= index) {
            Pending pending = undurable.removeFirst();
            pending.proposal.appended().complete(pending.entry());
        }
    }

    /** Entries up to an index are committed. */
    void committedUpTo(long index) {
        DeferredWakeUps.RESPONSES.begin();
        try {
            while (!appended.isEmpty() && appended.getFirst().index <= index) {
                Pending pending = appended.removeFirst();
                pending.proposal.committed().complete(pending.entry());
            }
        } finally {
            DeferredWakeUps.RESPONSES.end();
        }
    }

    /** Ends the leadership: fails the queued proposals with {@code ofQueued}, and the appended proposals with {@code ofAppended}. */
    void failAll(ConsensusException ofQueued, ConsensusException ofAppended) {
        ledSince = NOT_LEADING;
        takeAllQueued().forEach(p -> p.fail(ofQueued));
        List<Pending> open = List.copyOf(appended);
        List<Pending> notDurable = List.copyOf(undurable);
        appended.clear();
        undurable.clear();
        open.forEach(p -> p.fail(ofAppended));
        notDurable.forEach(p -> p.fail(ofAppended));
    }
}

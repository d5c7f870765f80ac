package io.gokafka.consensus.jgroups;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.common.thread.DeferredWakeUps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The proposals of a replica, from their arrival to their commit. For the group's thread. */
final class Proposals {
    static final long ANY_OFFSET = -1;

    /**
     * A proposal that is not appended yet.
     *
     * @param term as for {@link ReplicaGroup#propose}
     * @param orLater whether a later term is acceptable, as for {@link ReplicaGroup#proposeIfLedSince}
     * @param offset as for {@link ReplicaGroup#proposeAt}, or {@link #ANY_OFFSET}
     */
    record Waiting(RecordBatch batch, long term, boolean orLater, long offset, Proposal proposal) {
        boolean fits(long ledSince, long present) {
            return term == ReplicaGroup.ANY_TERM || term == present || (orLater && ledSince <= term && term < present);
        }

        void fail(ConsensusException why) {
            proposal.appended().completeExceptionally(why);
            proposal.committed().completeExceptionally(why);
        }
    }

    private record Appended(Proposal.Entry entry, Proposal proposal) {}

    private final Group group;
    private final StoreLog log;

    /** Proposals that are not in the log yet, in arrival order. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** Proposals appended in the current term whose commit has not been reported, in index order. They fail when the term ends. */
    private final Deque<Appended> uncommitted = new ArrayDeque<>();

    /** The suffix of {@link #uncommitted} that has not been reported as appended, which takes a local fsync or a commit. */
    private final Deque<Appended> unsynced = new ArrayDeque<>();

    Proposals(Group group, StoreLog log) {
        this.group = group;
        this.log = log;
    }

    void add(Waiting proposal) {
        waiting.addLast(proposal);
    }

    /**
     * Hands the waiting proposals to the library, in messages of a bounded size. Only on the leader.
     *
     * @param ledSince the first term of this replica's uninterrupted leadership
     */
    void append(long ledSince) {
        while (!waiting.isEmpty()) {
            List<RecordBatch> batches = takeMessage(ledSince);
            if (!batches.isEmpty()) {
                group.raft().replicate(batches);
            }
        }
    }

    private List<RecordBatch> takeMessage(long ledSince) {
        List<RecordBatch> batches = new ArrayList<>();
        long term = group.raft().currentTerm();
        long offset = log.bounds().endOffset();
        long room = group.options().settings().maxMessage();
        while (!waiting.isEmpty()
                && (batches.isEmpty() || waiting.getFirst().batch().sizeInBytes() <= room)) {
            Waiting next = waiting.removeFirst();
            if (!next.fits(ledSince, term)) {
                next.fail(new ConsensusException.NotLeader(Optional.of(group.self())));
                continue;
            }
            if (next.offset() != ANY_OFFSET && next.offset() != offset) {
                next.fail(new ConsensusException.Refused(
                        "the batch is for offset " + next.offset() + ", but the log ends at " + offset, null));
                continue;
            }
            next.batch().assign(offset, term);
            batches.add(next.batch());
            Appended appended = new Appended(
                    new Proposal.Entry(log.lastAppended() + batches.size(), term, offset), next.proposal());
            uncommitted.addLast(appended);
            unsynced.add(appended);
            offset = next.batch().nextOffset();
            room -= next.batch().sizeInBytes();
        }
        return batches;
    }

    /** Completes the futures of durable and committed entries. The commit index must already be published. */
    void complete(long commitIndex) {
        while (!unsynced.isEmpty() && unsynced.getFirst().entry().index() <= Math.max(log.durable(), commitIndex)) {
            Appended first = unsynced.removeFirst();
            first.proposal().appended().complete(first.entry());
        }
        DeferredWakeUps.RESPONSES.begin();
        try {
            while (!uncommitted.isEmpty() && uncommitted.getFirst().entry().index() <= commitIndex) {
                Appended first = uncommitted.removeFirst();
                first.proposal().committed().complete(first.entry());
            }
        } finally {
            DeferredWakeUps.RESPONSES.end();
        }
    }

    /** Fails the appended proposals as indeterminate, because another leader may still commit or replace their entries. */
    void failAppended(String why) {
        unsynced.clear();
        while (!uncommitted.isEmpty()) {
            Proposal proposal = uncommitted.removeFirst().proposal();
            ConsensusException unknown = new ConsensusException.Indeterminate(why);
            proposal.appended().completeExceptionally(unknown);
            proposal.committed().completeExceptionally(unknown);
        }
    }

    void failWaiting(ConsensusException why) {
        while (!waiting.isEmpty()) {
            waiting.removeFirst().fail(why);
        }
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }
}

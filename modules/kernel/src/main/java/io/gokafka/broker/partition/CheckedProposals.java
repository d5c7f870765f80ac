package io.gokafka.broker.partition;

import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Proposes the batches and markers that were checked against the log and against the open proposals before them.
 *
 * <p>A change of voters begins a new term under the same leader, and open proposals survive that. So while proposals are open, later ones
 * are made for the same term as those. If the leadership was interrupted since that term, consensus refuses the later ones too: a
 * proposal is never appended when one that it was checked against has failed.
 *
 * <p>Threading: guarded by the {@link PartitionWriter}'s lock.
 */
final class CheckedProposals {
    private final Replica replica;
    private final AtomicInteger open = new AtomicInteger();
    private long term = -1;

    CheckedProposals(Replica replica) {
        this.replica = replica;
    }

    /**
     * Begins a check, and returns the term for its proposal. When the term changes, no proposal is open, and the log alone shows which earlier
     * proposals were appended.
     */
    long beginCheck(Role.Leader leader) {
        if (open.get() == 0) {
            term = leader.term();
        }
        return term;
    }

    /** Proposes what was checked since {@link #beginCheck}. */
    Proposal propose(RecordBatch batch) {
        Proposal proposal = replica.proposeIfLedSince(batch, term);
        open.incrementAndGet();
        var _ = proposal.committed().whenComplete((entry, fault) -> open.decrementAndGet());
        return proposal;
    }
}

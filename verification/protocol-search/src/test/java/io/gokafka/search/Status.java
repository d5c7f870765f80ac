package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Vote;
import java.util.List;
import java.util.Optional;

/**
 * What the invariants and a trace see of a replica.
 *
 * @param vote the stored vote
 * @param durable how many entries of the log a crash leaves
 * @param fault why the replica has stopped, or which wrong answer the replica gave
 */
record Status(
        long term,
        boolean leads,
        Vote vote,
        List<Entry> log,
        int durable,
        int commit,
        boolean isStalled,
        Optional<String> fault) {
    boolean isBlank() {
        return vote.equals(Vote.NONE);
    }

    /** Whether the synced log is at least as up to date as another replica's (Raft, section 5.4.1). */
    boolean isSyncedAsFarAs(Status other) {
        return syncedTerm() == other.syncedTerm() ? durable >= other.durable : syncedTerm() > other.syncedTerm();
    }

    private long syncedTerm() {
        return durable == 0 ? 0 : log.get(durable - 1).term();
    }

    /** The voters that the synced log names last. */
    List<BrokerId> syncedVoters(List<BrokerId> initial) {
        for (int i = durable - 1; i >= 0; i--) {
            if (!log.get(i).voters().isEmpty()) {
                return log.get(i).voters();
            }
        }
        return initial;
    }

    @Override
    public String toString() {
        return (leads ? "leads term " : "term ") + term
                + (isBlank()
                        ? ", blank"
                        : vote.votedFor().map(v -> ", voted for " + v).orElse(""))
                + ", log " + log
                + (durable < log.size() ? ", synced " + durable : "")
                + ", committed " + commit;
    }
}

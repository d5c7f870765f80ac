package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import java.util.Optional;

/**
 * A replica's vote as consensus sees it. If the storage engine has {@linkplain Vote#inDoubt put the replica in doubt}, every vote is stored
 * with that mark until {@link #endDoubt}, so that a restart does not end the doubt. Confined to the group's thread.
 */
public final class StoredVote implements VoteStore {
    private final VoteStore store;
    private Vote vote;
    private boolean inDoubt;

    /** @throws CorruptLogException if the log has a later term than the vote. A term is stored before any entry of that term */
    public StoredVote(ReplicaStore replica, BrokerId self) {
        store = replica.votes();
        Vote stored = store.load();
        long lastTerm = replica.log().bounds().lastTerm();
        if (!stored.equals(Vote.NONE) && lastTerm > stored.term()) {
            throw new CorruptLogException(
                    "the log ends in term " + lastTerm + ", but the replica has only reached term " + stored.term());
        }
        inDoubt = stored.isInDoubt();
        // The mark has replaced the choice, so the term's vote counts as used.
        vote = inDoubt ? new Vote(stored.term(), Optional.of(self)) : stored;
    }

    @Override
    public Vote load() {
        return vote;
    }

    @Override
    public void store(Vote next) {
        store.store(inDoubt ? next.inDoubt() : next);
        vote = next;
    }

    boolean isInDoubt() {
        return inDoubt;
    }

    void endDoubt() {
        if (inDoubt) {
            store.store(vote);
            inDoubt = false;
        }
    }
}

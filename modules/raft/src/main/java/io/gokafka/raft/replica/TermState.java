package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import java.util.Optional;

/**
 * The current term, the vote and the known leader. A new term or vote is on disk when the call returns, so the replica never acts in a term that a
 * crash could make it forget.
 *
 * <p>A replica whose store never had a vote is <em>blank</em>. The replica is new, or its disk was wiped and it has forgotten its votes and
 * acknowledgements. A blank replica acts like a learner and stores no vote. That ends when the replica has all entries that it may have helped to
 * commit ({@link #recovered}), or when a new group elects its first leader.
 *
 * <p>For the group's thread.
 */
final class TermState {
    private final VoteStore store;
    private long term;
    private Optional<BrokerId> votedFor;
    private Optional<BrokerId> leader = Optional.empty();
    private boolean blank;

    TermState(VoteStore store) {
        this.store = store;
        Vote vote = store.load();
        term = vote.term();
        votedFor = vote.votedFor();
        blank = vote.equals(Vote.NONE);
    }

    long term() {
        return term;
    }

    Optional<BrokerId> votedFor() {
        return votedFor;
    }

    /** The leader of this term, if known. */
    Optional<BrokerId> leader() {
        return leader;
    }

    boolean blank() {
        return blank;
    }

    /** Votes for an organiser, in the current term or a later term. */
    void vote(long newTerm, BrokerId organizer) {
        if (newTerm < term
                || (newTerm == term
                        && votedFor.filter(v -> !v.equals(organizer)).isPresent())) {
            throw new InvariantBroken("a vote for " + organizer + " in term " + newTerm + " after one for "
                    + votedFor.map(BrokerId::value).orElse("no one") + " in term " + term);
        }
        set(newTerm, Optional.of(organizer), false);
        leader = Optional.empty();
    }

    /** Enters a higher term, without a vote. */
    void enter(long newTerm) {
        if (newTerm > term) {
            set(newTerm, Optional.empty(), blank);
            leader = Optional.empty();
        }
    }

    /**
     * Sets the leader of the current term or a later term. An unused vote goes to that leader, so that the vote cannot help to elect a second leader
     * in the term.
     */
    void follow(long newTerm, BrokerId newLeader) {
        if (newTerm < term
                || (newTerm == term && leader.filter(l -> !l.equals(newLeader)).isPresent())) {
            throw new InvariantBroken(newLeader + " and "
                    + leader.map(BrokerId::value).orElse("another") + " lead, in term " + newTerm + " and " + term);
        }
        if (newTerm > term || votedFor.isEmpty()) {
            set(newTerm, Optional.of(newLeader), blank);
        }
        leader = Optional.of(newLeader);
    }

    void forgetLeader() {
        leader = Optional.empty();
    }

    /** From now on the replica counts as a voter. */
    void recovered() {
        set(term, votedFor, false);
    }

    private void set(long newTerm, Optional<BrokerId> newVote, boolean newBlank) {
        boolean changed = newTerm != term || !newVote.equals(votedFor) || newBlank != blank;
        if (changed && !newBlank) {
            store.store(new Vote(newTerm, newVote));
        }
        term = newTerm;
        votedFor = newVote;
        blank = newBlank;
    }
}

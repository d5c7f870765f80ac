package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.InvariantBroken;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.StoredVote;
import java.util.Optional;

/**
 * The current term, the vote and the known leader. Unless the replica is blank, a new term or vote is on disk before the call returns, so a
 * crash cannot make it forget a term in which it has acted.
 *
 * <p>A replica is <em>blank</em> if it has never stored a vote: either it is new, or its disk was wiped and it has forgotten its votes and
 * acknowledgements. A blank replica acts like a learner and persists no vote, until it has every entry that it may have helped to commit
 * ({@link #recovered}) or votes in a new group's first election.
 *
 * <p>Confined to the group's thread.
 */
final class TermState {
    private final StoredVote store;
    private final Doubt doubt;

    /** Raft's currentTerm. Never decreases while the replica is open. */
    private long term;

    /** The coordinator that got this term's vote, or the leader if the vote was unused. Once set, it changes only with the term. */
    private Optional<BrokerId> votedFor;

    /** The leader of {@link #term}, if known. Not persisted, and cleared by a new term, a vote or {@link #forgetLeader}. */
    private Optional<BrokerId> leader = Optional.empty();

    /**
     * While true, the term and the vote are kept only in memory, so the replica is still blank after a restart. Never set again once
     * cleared.
     */
    private boolean blank;

    TermState(ReplicaOptions options) {
        store = new StoredVote(options.store(), options.self());
        doubt = new Doubt(options.self(), store, options.settings().voteTimeout());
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

    /** Whether the replica counts towards no majority, because it is blank or must {@linkplain Doubt#isBlank act like that}. */
    boolean blank() {
        return blank || doubt.isBlank();
    }

    Doubt doubt() {
        return doubt;
    }

    /** Votes for a coordinator, in the current term or a later term. */
    void vote(long newTerm, BrokerId organizer) {
        if (newTerm < term
                || (newTerm == term
                        && votedFor.filter(v -> !v.equals(organizer)).isPresent())) {
            throw new InvariantBroken("voting for " + organizer + " in term " + newTerm + " after voting for "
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
            throw new InvariantBroken(
                    newLeader + " and " + leader.map(BrokerId::value).orElse("another replica")
                            + " both claim leadership, in terms " + newTerm + " and " + term);
        }
        if (newTerm > term || votedFor.isEmpty()) {
            set(newTerm, Optional.of(newLeader), blank);
        }
        leader = Optional.of(newLeader);
    }

    void forgetLeader() {
        leader = Optional.empty();
    }

    /** Ends the blank state and persists the term and the vote. The replica counts towards majorities from now on. */
    void recovered() {
        set(term, votedFor, false);
        doubt.end();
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

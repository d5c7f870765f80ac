package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.Quorum;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Which voters have confirmed to a leader that they follow nobody else. For the group's thread. */
final class LeaderConfirmation {
    private final GroupContext context;
    private final Replicator replicator;
    private final Collection<Progress> others;
    private long lastAsked;

    /**
     * For one term.
     *
     * @param others the other replicas, as they come and go
     */
    LeaderConfirmation(GroupContext context, Replicator replicator, Collection<Progress> others) {
        this.context = context;
        this.replicator = replicator;
        this.others = others;
    }

    /** Whether a majority, the leader included, has answered a message or a later one. */
    boolean isSince(long seq) {
        return Quorum.isMajority(context.logState().voters(), answered(seq));
    }

    /**
     * Whether no later leader can have been elected before a blank replica came, and committed with its help what it has forgotten. The
     * first later one needs the votes of a majority of these voters; as long as one of every majority still follows this leader, or is it,
     * there is none.
     */
    boolean isEnoughFor(Progress blank) {
        return Quorum.isBlocking(context.logState().voters(), answered(blank.joinedSeq()));
    }

    private Predicate<BrokerId> answered(long seq) {
        return voter -> voter.equals(context.self())
                || others.stream().anyMatch(p -> p.replica().equals(voter) && hasAnswered(p, seq));
    }

    /** A blank replica does not count: it may have forgotten that it voted for another leader. */
    private static boolean hasAnswered(Progress replica, long seq) {
        return replica.voting() && replica.ackedSeq() >= seq;
    }

    /** Has the others confirm because of a blank replica, unless they were asked since it came. */
    void askOnce(Progress blank, long commit) {
        if (blank.joinedSeq() > lastAsked) {
            ask(commit);
        }
    }

    /**
     * Asks the voters that have not confirmed since a blank replica came; says whether there are any. The blank one is not asked: it would
     * answer at once, and its answer would have it asked again.
     */
    boolean ask(long commit) {
        long since = latestUnconfirmed();
        if (since == 0) {
            return false;
        }
        List<Progress> silent = others.stream().filter(p -> isSilent(p, since)).toList();
        if (!silent.isEmpty()) {
            lastAsked = replicator.nextSeq();
            silent.forEach(p -> replicator.ask(p, lastAsked, commit));
            context.ticker().soon();
        }
        return !silent.isEmpty();
    }

    /** The first message to the blank replica that came last and is not confirmed; 0 when there is none. */
    private long latestUnconfirmed() {
        long since = 0;
        for (Progress replica : others) {
            if (replica.mode() == Progress.Mode.STREAM && !replica.voting() && !isEnoughFor(replica)) {
                since = Math.max(since, replica.joinedSeq());
            }
        }
        return since;
    }

    private boolean isSilent(Progress replica, long since) {
        return replica.voting()
                && replica.ackedSeq() < since
                && context.logState().voters().contains(replica.replica());
    }
}

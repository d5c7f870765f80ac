package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.Quorum;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Tracks which voters have confirmed that they still follow this leader, in one term. Confined to the group's thread. */
final class LeaderConfirmation {
    private final GroupContext context;
    private final Replicator replicator;
    private final Collection<Progress> others;

    /** The sequence number of the last confirmation request sent by {@link #ask}; 0 before the first. */
    private long lastAsked;

    /**
     * For one term.
     *
     * @param others a live view of the other replicas
     */
    LeaderConfirmation(GroupContext context, Replicator replicator, Collection<Progress> others) {
        this.context = context;
        this.replicator = replicator;
        this.others = others;
    }

    /** Whether a majority, including the leader, has answered message {@code seq} or a later message. */
    boolean isSince(long seq) {
        return Quorum.isMajority(context.logState().voters(), answered(seq));
    }

    /**
     * Whether it is certain that no newer leader was elected before a blank replica joined. Such a leader could have committed entries with
     * the replica's help, which the replica has since forgotten. The first newer leader needs a majority of these voters, so none exists if
     * every majority includes this leader or a voter that has confirmed it since the replica joined.
     */
    boolean isEnoughFor(Progress blank) {
        return Quorum.isBlocking(context.logState().voters(), answered(blank.joinedSeq()));
    }

    /**
     * Whether a majority of the voters is blank and waiting for a confirmation that only they could give. Such a leader can never commit,
     * and would block recovery.
     */
    boolean isImpossible() {
        return Quorum.isMajority(
                context.logState().voters(),
                voter -> others.stream().anyMatch(p -> p.replica().equals(voter) && p.awaitsGoal()));
    }

    private Predicate<BrokerId> answered(long seq) {
        return voter -> voter.equals(context.self())
                || others.stream().anyMatch(p -> p.replica().equals(voter) && hasAnswered(p, seq));
    }

    /** A blank replica does not count: it may have forgotten that it voted for another leader. */
    private static boolean hasAnswered(Progress replica, long seq) {
        return replica.voting() && replica.ackedSeq() >= seq;
    }

    /** Asks the voters to confirm the leadership for a blank replica, unless they were asked since that replica joined. */
    void askOnce(Progress blank, long commit) {
        if (blank.joinedSeq() > lastAsked) {
            ask(commit);
        }
    }

    /**
     * Asks the voters that have not confirmed since a blank replica joined, and returns whether there are any. The blank replica is not asked: its
     * immediate answer would trigger the next request.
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

    /** The highest {@link Progress#joinedSeq} among the blank replicas that lack a confirmation; 0 when there is none. */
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

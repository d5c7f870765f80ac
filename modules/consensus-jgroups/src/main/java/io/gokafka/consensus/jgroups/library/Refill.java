package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a blank replica counts again. The library lets a replica with an empty log vote at once, although the replica may have lost
 * entries that it has acknowledged.
 *
 * <p>A blank replica asks its leader for a goal. The leader answers once enough voters have confirmed its term to rule out a later leader.
 * The goal is the end of the leader's log, which has all that the replica can have acknowledged before.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Refill {
    private final Group group;
    private final StoreLog log;

    /** Tells this replica's goal from a goal that was meant for the lost disk. */
    private final long nonce;

    private Note.@Nullable Goal goal;
    private long askedInTerm;

    Refill(Group group, StoreLog log) {
        this.group = group;
        this.log = log;
        nonce = group.now();
    }

    void received(Note.Goal answer) {
        if (answer.nonce() == nonce && !hasGoal()) {
            goal = answer;
        }
    }

    private boolean hasGoal() {
        return goal != null && goal.term() == group.raft().currentTerm();
    }

    /** Does what is due. */
    void step() {
        GuardedRaft raft = group.raft();
        Optional<BrokerId> leader = log.isBlank() ? group.leader() : Optional.empty();
        if (leader.isEmpty()) {
            return;
        }
        if (goal != null && hasGoal() && raft.follower().matched() >= goal.index()) {
            if (raft.votedFor() == null) {
                raft.votedFor(raft.leader()); // the lost disk may have voted in this term
            }
            log.endBlank();
            group.outbox().send(leader.get(), group.standing(true));
        } else if (!hasGoal() && askedInTerm != raft.currentTerm()) {
            askedInTerm = raft.currentTerm();
            group.outbox().send(leader.get(), new Note.GoalWanted(askedInTerm, nonce));
        }
    }

    /** The question or its answer may have been lost. */
    void tick() {
        askedInTerm = 0;
    }
}

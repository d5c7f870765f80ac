package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a blank replica (one that is new or has lost its disk) may vote and count towards commits. The library lets a replica with
 * an empty log vote immediately, although it may have lost entries that it had acknowledged.
 *
 * <p>A blank replica asks its leader for a goal: the index to catch up to. The leader responds once enough voters have confirmed its term
 * to rule out a later leader. The goal is the end of the leader's log, which covers everything the replica could have acknowledged earlier.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Refill {
    private final Group group;
    private final StoreLog log;

    /** Distinguishes a goal for this replica from a delayed one that was requested before the disk was lost. */
    private final long nonce;

    /** The leader's response, or null. It is valid only in its own term, in which the first one received stays. */
    private Note.@Nullable Goal goal;

    /** The term in which a goal was last requested. Each tick resets it to 0, so that the request is retried. */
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

    /** Requests a goal from the leader, and ends the blank state once the log is durable up to that goal. */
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
            log.doubt().end();
            group.outbox().send(leader.get(), group.standing(true));
        } else if (!hasGoal() && askedInTerm != raft.currentTerm()) {
            askedInTerm = raft.currentTerm();
            group.outbox().send(leader.get(), new Note.GoalWanted(askedInTerm, nonce));
        }
    }

    /** Allows a retry, because the request or its response may have been lost. */
    void tick() {
        askedInTerm = 0;
    }
}

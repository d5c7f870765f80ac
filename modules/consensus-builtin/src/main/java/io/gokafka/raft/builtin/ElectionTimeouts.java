package io.gokafka.raft.builtin;

import io.gokafka.raft.replica.ElectionRate;
import java.time.Duration;

/**
 * How long a replica waits in elections. All waits for other replicas are longer while the broker's {@link ElectionRate} is high.
 *
 * <p>Confined to the group's thread.
 */
final class ElectionTimeouts {
    /** The factor for all waits while the election rate is high. */
    static final int STRETCH = 4;

    private static final long GRACE_NANOS = 20_000_000;
    private static final long SOON_NANOS = 30_000_000;
    private static final long RETRY_NANOS = 100_000_000;
    private static final long RANK_NANOS = 250_000_000;
    private static final long LOOK_AGAIN_NANOS = 500_000_000;
    private static final long FIRST_VOTE_NANOS = 2_000_000_000;

    private final GroupContext context;
    private final long openedAt;

    ElectionTimeouts(GroupContext context) {
        this.context = context;
        this.openedAt = context.now();
    }

    /** How long to wait for the responses of a round. */
    Duration answers() {
        return stretched(context.settings().voteTimeout().toNanos());
    }

    /** How long to wait for another replica's election to finish. */
    Duration otherElection() {
        return answers().multipliedBy(2);
    }

    /** How long to wait for stragglers once a majority has responded, since a late response may reveal a better leader. */
    Duration grace() {
        return stretched(GRACE_NANOS);
    }

    /** How long to give a voter to notice that the leader is gone. */
    Duration soon() {
        return stretched(SOON_NANOS);
    }

    /**
     * The wait before a replica without a leader checks again whether to start an election.
     *
     * @param rank the replica's position among the reachable voters; 0 for the most preferred
     * @param backoffNanos the remaining wait for another replica's election
     */
    Duration turn(int rank, long backoffNanos) {
        return stretched(RETRY_NANOS + rank * RANK_NANOS).plusNanos(Math.min(backoffNanos, LOOK_AGAIN_NANOS));
    }

    /**
     * How much longer a new group waits for all of its voters; zero or negative once expired. Not stretched while a voter is unreachable.
     */
    Duration leftForAllVoters() {
        boolean allAreInReach = context.peers().reachableVoters().size()
                == context.logState().voters().size();
        Duration whole = allAreInReach ? stretched(FIRST_VOTE_NANOS) : Duration.ofNanos(FIRST_VOTE_NANOS);
        return whole.minusNanos(context.now() - openedAt);
    }

    /** The wait before a new group checks its voters again, because a voter may go down meanwhile. */
    Duration nextLookAtVoters() {
        return Duration.ofNanos(Math.min(leftForAllVoters().toNanos(), FIRST_VOTE_NANOS));
    }

    private Duration stretched(long nanos) {
        return Duration.ofNanos(context.options().electionRate().isHigh(context.now()) ? STRETCH * nanos : nanos);
    }
}

package io.gokafka.raft.replica;

import java.time.Duration;

/**
 * How long a replica waits in elections. All waits for other replicas are longer while the broker's {@link ElectionRate} is high.
 *
 * <p>For the group's thread.
 */
final class ElectionTimeouts {
    /** How many times as long the waits are at a high rate. */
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

    /** For the answers of a round. */
    Duration answers() {
        return stretched(context.settings().voteTimeout().toNanos());
    }

    /** For the election of another replica. */
    Duration otherElection() {
        return answers().multipliedBy(2);
    }

    /** For the remaining answers, once a majority has answered. They may name a better leader. */
    Duration grace() {
        return stretched(GRACE_NANOS);
    }

    /** For a voter to notice that the leader is gone. */
    Duration soon() {
        return stretched(SOON_NANOS);
    }

    /**
     * Until a replica without a leader looks again whether to hold an election.
     *
     * @param rank 0 for the most preferred voter in reach
     * @param backoffNanos how long another replica's election is still waited for
     */
    Duration turn(int rank, long backoffNanos) {
        return stretched(RETRY_NANOS + rank * RANK_NANOS).plusNanos(Math.min(backoffNanos, LOOK_AGAIN_NANOS));
    }

    /** How long a new group still waits for all of its voters; not positive afterwards. A broker that is down is not waited for longer at a high rate. */
    Duration leftForAllVoters() {
        boolean allAreInReach = context.peers().reachableVoters().size()
                == context.logState().voters().size();
        Duration whole = allAreInReach ? stretched(FIRST_VOTE_NANOS) : Duration.ofNanos(FIRST_VOTE_NANOS);
        return whole.minusNanos(context.now() - openedAt);
    }

    /** Until a new group looks again whether it still waits for its voters: one of them may go down meanwhile. */
    Duration nextLookAtVoters() {
        return Duration.ofNanos(Math.min(leftForAllVoters().toNanos(), FIRST_VOTE_NANOS));
    }

    private Duration stretched(long nanos) {
        return Duration.ofNanos(context.options().electionRate().isHigh(context.now()) ? STRETCH * nanos : nanos);
    }
}

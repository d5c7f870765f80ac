package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.raft.rules.Quorum;
import java.util.List;
import java.util.Map;

/**
 * Decides which followers that are behind get the log at a limited rate: new replicas, as long as the producers do not wait for them.
 *
 * <p>For the group's thread.
 */
final class ThrottledFollowers {
    /** A voter with a full disk answers but accepts no entries. Only a commit index that stalls for this time reveals that. */
    private static final long STALL_NANOS = 2_000_000_000L;

    private final GroupContext context;
    private final Map<BrokerId, Progress> followers;
    /** The commit index when entries were seen to wait for their commit; -1 when none did. */
    private long waitingAbove = -1;

    private long waitingSince;

    /** @param followers a live view */
    ThrottledFollowers(GroupContext context, Map<BrokerId, Progress> followers) {
        this.context = context;
        this.followers = followers;
    }

    /** Whether the throttle applies to a follower now. */
    boolean includes(Progress follower) {
        List<BrokerId> voters = context.logState().voters();
        boolean isVoter = voters.contains(follower.replica());
        if ((isVoter && follower.voting())
                || !context.options().throttle().limits(follower.replica())
                || context.options().spec().id().equals(LogId.CLUSTER)) {
            return false;
        }
        if (context.options().listener().waitsForMoreThanMajority()
                && !voters.stream().allMatch(this::counts)) {
            return false; // min.insync.replicas refuses records until this follower takes the missing voter's place
        }
        return !isVoter || (Quorum.isMajority(voters, this::counts) && !isCommitStalled());
    }

    private boolean counts(BrokerId voter) {
        Progress progress = followers.get(voter);
        return voter.equals(context.self()) || (progress != null && progress.voting());
    }

    private boolean isCommitStalled() {
        long commit = context.logState().commit();
        if (commit != waitingAbove) {
            waitingAbove = commit < context.logState().lastIndex() ? commit : -1;
            waitingSince = context.now();
        }
        return context.now() - waitingSince > STALL_NANOS;
    }
}

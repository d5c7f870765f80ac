package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;

/**
 * Decides which followers get their entries later, and many at once. A commit needs a majority only. While producers send full batches,
 * the followers that are furthest ahead get each one at once. The others get them at the next tick, or when {@link #MOST_BYTES} have
 * gathered, and take them with one write, one sync and one answer.
 *
 * <p>A follower that stalls is overtaken at the next tick, and changes places with the spare one. Small batches are never held: their
 * producers wait for each answer, and gain by the faster of two followers.
 *
 * <p>While no producer waits for a commit, the followers that are not spare get full batches once in each of the {@link SendPeriods}.
 *
 * <p>For the group's thread.
 */
final class SpareFollowers {
    /** Half of a default batch of Kafka's producers; less where the window is small. */
    private static final int FULL_BATCH = 8 << 10;

    private static final int MOST_BYTES = 512 << 10;

    private final GroupContext context;
    private final Replicator replicator;
    private final Collection<Progress> followers;
    private final SendPeriods periods;
    private boolean isBulk;
    private boolean isPaced;

    /** @param followers a live view */
    SpareFollowers(GroupContext context, Replicator replicator, Collection<Progress> followers) {
        this.context = context;
        this.replicator = replicator;
        this.followers = followers;
        this.periods = new SendPeriods(context);
    }

    /** Notes what the leader has appended last. */
    void appended(List<ByteBuffer> batches) {
        isBulk = batches.getLast().remaining()
                        >= Math.min(FULL_BATCH, context.settings().window() / 32)
                && !context.options().spec().promptCommits()
                && !context.options().listener().waitsForMoreThanMajority();
        isPaced = isBulk && !context.options().listener().waitsForCommits();
    }

    /** Whether a follower's entries may wait; if so, the group is due to look again. */
    boolean holds(Progress follower) {
        if (!isBulk || !counts(follower)) {
            return false;
        }
        if (!isSpare(follower)) {
            return isPaced && mayGather(follower) && periods.holds(follower);
        }
        boolean holds = mayGather(follower);
        if (holds) {
            context.ticker().soon();
        }
        return holds;
    }

    private boolean mayGather(Progress follower) {
        long unsent = replicator.cachedFrom(follower.next());
        // Within the window, so that they stay in memory.
        return unsent > 0 && unsent < Math.min(MOST_BYTES, context.settings().window() / 2);
    }

    /** Whether the leader and the followers ahead of this one are a majority. */
    private boolean isSpare(Progress follower) {
        List<BrokerId> voters = context.logState().voters();
        int ahead = voters.contains(context.self()) ? 1 : 0;
        for (Progress other : followers) {
            if (counts(other) && isAhead(other, follower, voters)) {
                ahead++;
            }
        }
        return ahead > voters.size() / 2;
    }

    private static boolean isAhead(Progress one, Progress other, List<BrokerId> voters) {
        return one.match() == other.match()
                ? voters.indexOf(one.replica()) < voters.indexOf(other.replica())
                : one.match() > other.match();
    }

    private boolean counts(Progress follower) {
        return follower.mode() == Progress.Mode.STREAM
                && follower.voting()
                && context.logState().voters().contains(follower.replica());
    }
}

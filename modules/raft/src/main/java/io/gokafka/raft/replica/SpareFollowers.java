package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Durability;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Decides which followers get their entries later, and many at once. A commit needs only a majority, so only the followers with the shortest
 * {@link AnswerTimes} get each entry at once. The other followers are spare. A spare follower gets its entries at the end of the
 * {@link #PERIOD}, or when {@link #MOST_BYTES} have gathered. All groups of a broker have the same periods, so their entries share one
 * packet, one sync and one answer.
 *
 * <p>A follower that stalls delays a commit until the end of the period. A spare follower then takes its place.
 *
 * <p>For the group's thread.
 */
final class SpareFollowers {
    static final Duration PERIOD = AnswerTimes.SPARE_PERIOD;

    private static final int MOST_BYTES = AnswerTimes.SPARE_BYTES;

    private final GroupContext context;
    private final Replicator replicator;
    private final Collection<Progress> followers;
    private final Consumer<Progress> feed;
    private final AnswerTimes times;
    private final SendPeriods periods;
    private boolean isTimed;
    /** The index whose sync in the leader's own log is being timed; 0 for none. */
    private long syncGoal;

    private long syncSince;

    /**
     * @param followers a live view
     * @param feed sends a follower its entries
     */
    SpareFollowers(
            GroupContext context, Replicator replicator, Collection<Progress> followers, Consumer<Progress> feed) {
        this.context = context;
        this.replicator = replicator;
        this.followers = followers;
        this.feed = feed;
        this.periods = new SendPeriods(context);
        this.times = context.options().answerTimes();
    }

    /** Feeds the followers that cannot wait. The other followers are fed at the end of the period. */
    void feedNeeded() {
        timeOwnSync();
        for (Progress follower : followers) {
            if (!holds(follower)) {
                feed.accept(follower);
            }
        }
    }

    /** Whether a follower's entries may wait. If so, the group runs again in time. */
    boolean holds(Progress follower) {
        long unsent = replicator.cachedFrom(follower.next());
        if (!mayGather(follower, unsent)) {
            return false;
        }
        if (!isSpare(follower)) {
            return periods.holds(follower, unsent);
        }
        if (!isTimed) {
            isTimed = true;
            context.ticker().atEndOf(PERIOD, this::endPeriod);
        }
        return true;
    }

    /** Records a follower's answer time. Call this before {@link Progress#acked}. */
    void acknowledges(Progress follower, long match) {
        if (match > follower.match() && follower.hasEntriesInFlight()) {
            times.add(follower.replica(), follower.unansweredNanos(context.now()));
        }
    }

    private void timeOwnSync() {
        LogState log = context.logState();
        if (syncGoal > 0 && log.durable() >= syncGoal) {
            times.add(context.self(), context.now() - syncSince);
            syncGoal = 0;
        }
        if (syncGoal == 0
                && log.durable() < log.lastIndex()
                && context.options().durability() == Durability.SYNC) {
            syncGoal = log.lastIndex();
            syncSince = context.now();
        }
    }

    private void endPeriod() {
        isTimed = false;
        for (Progress follower : followers) {
            long unanswered = follower.unansweredNanos(context.now());
            if (unanswered > times.of(follower.replica())) {
                times.add(follower.replica(), unanswered); // a broker that has stalled gives no other sample
            }
            feed.accept(follower);
        }
    }

    private boolean mayGather(Progress follower, long unsent) {
        // Within the window, so that the entries stay in memory.
        return unsent > 0
                && unsent < Math.min(MOST_BYTES, context.settings().window() / 2)
                && counts(follower)
                && !context.options().spec().promptCommits()
                && !context.options().listener().waitsForMoreThanMajority();
    }

    /** Whether the replicas that are preferred to a follower are a majority. A leader with a slow disk is not among them. */
    private boolean isSpare(Progress follower) {
        List<BrokerId> voters = context.logState().voters();
        BrokerId self = context.self();
        int before = voters.contains(self) && times.prefers(self, follower.replica(), self) ? 1 : 0;
        for (Progress other : followers) {
            if (times.prefers(other.replica(), follower.replica(), self) && counts(other) && keepsUp(other)) {
                before++;
            }
        }
        return before > voters.size() / 2;
    }

    private boolean keepsUp(Progress follower) {
        boolean isFedFromMemory =
                follower.next() > context.logState().lastIndex() || replicator.cachedFrom(follower.next()) > 0;
        return isFedFromMemory && follower.unansweredNanos(context.now()) < PERIOD.toNanos();
    }

    private boolean counts(Progress follower) {
        return follower.mode() == Progress.Mode.STREAM
                && follower.voting()
                && context.logState().voters().contains(follower.replica());
    }
}

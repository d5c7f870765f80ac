package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Durability;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.replica.SpareFollowers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Decides when a leader sends to each follower: immediately, deferred as one of the {@link SpareFollowers}, or batched by
 * {@link SendPeriods}. Confined to the group's thread.
 */
final class FollowerPacing implements SpareFollowers.Leader<Progress> {
    private final GroupContext context;
    private final Replicator replicator;
    private final Collection<Progress> followers;
    private final Consumer<Progress> feed;
    private final AnswerTimes times;
    private final SendPeriods periods;
    private final SpareFollowers<Progress> spares;
    /** The index of the leader's own log whose fsync is being timed; 0 for none. */
    private long syncGoal;

    private long syncSince;

    /**
     * @param followers a live view
     * @param feed sends a follower its entries
     */
    FollowerPacing(
            GroupContext context, Replicator replicator, Collection<Progress> followers, Consumer<Progress> feed) {
        this.context = context;
        this.replicator = replicator;
        this.followers = followers;
        this.feed = feed;
        this.periods = new SendPeriods(context);
        this.spares = new SpareFollowers<>(context.options(), followers, this);
        this.times = context.options().answerTimes();
    }

    /** Sends to the followers whose entries cannot be deferred. The others get theirs at the end of the period. */
    void feedNeeded() {
        timeOwnSync();
        for (Progress follower : followers) {
            if (!holds(follower)) {
                feed.accept(follower);
            }
        }
    }

    /** Whether a follower's entries may be deferred. If so, a wake-up is scheduled to send them. */
    boolean holds(Progress follower) {
        long unsent = replicator.cachedFrom(follower.next());
        return unsent > 0
                && spares.mayGather(follower, unsent)
                && (spares.holdIfSpare(follower) || periods.holds(follower, unsent));
    }

    /** Records a follower's response time. Must be called before {@link Progress#acked}, which discards the send times. */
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

    @Override
    public List<BrokerId> voters() {
        return context.logState().voters();
    }

    @Override
    public boolean counts(Progress follower) {
        return follower.mode() == Progress.Mode.STREAM && follower.voting() && voters().contains(follower.replica());
    }

    @Override
    public boolean isFedFromMemory(Progress follower) {
        return follower.next() > context.logState().lastIndex() || replicator.cachedFrom(follower.next()) > 0;
    }

    @Override
    public void sendGathered(Progress follower) {
        feed.accept(follower);
    }

    @Override
    public void after(Duration delay, Runnable task) {
        context.after(delay, task);
    }
}

package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.Quorum;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Defers and batches replication to followers that a commit does not need. A majority is enough, so only the followers with the shortest
 * {@link AnswerTimes} get each entry immediately. The others are <em>spare</em>, and get their entries at the end of the {@link #PERIOD} or
 * once {@link #MAX_BYTES} have accumulated. Periods are aligned across a broker's groups, so their entries share one packet, one fsync and
 * one response.
 *
 * <p>A follower that stalls delays a commit until the end of the period, when a spare follower takes its place.
 *
 * <p><b>Threading.</b> Confined to the group's thread.
 *
 * @param <F> the engine's state for one follower
 */
public final class SpareFollowers<F extends SpareFollowers.Follower> {
    public static final Duration PERIOD = Duration.ofMillis(50);
    private static final int MAX_BYTES = 512 << 10;

    /** A follower as its leader sees it. */
    public interface Follower {
        /** The follower's broker. */
        BrokerId replica();

        /** The age of the oldest unanswered message in nanoseconds; 0 when there is none. */
        long unansweredNanos(long now);
    }

    /** The leader of a consensus engine. */
    public interface Leader<F> {
        /** The voters in force. */
        List<BrokerId> voters();

        /** Whether the follower's acknowledgements count for commits. */
        boolean counts(F follower);

        /** Whether the follower's next entries need no read from the log. */
        boolean isFedFromMemory(F follower);

        /** Sends the entries that have accumulated for a follower. */
        void sendGathered(F follower);

        /** Runs a task on the group's thread after a delay. */
        void after(Duration delay, Runnable task);
    }

    private final ReplicaOptions options;
    private final AnswerTimes times;
    private final Collection<F> followers;
    private final Leader<F> leader;
    private boolean isTimed;

    /** @param followers a live view */
    public SpareFollowers(ReplicaOptions options, Collection<F> followers, Leader<F> leader) {
        this.options = options;
        this.times = options.answerTimes();
        this.followers = followers;
        this.leader = leader;
    }

    /** Whether this many unsent bytes may be deferred at all. They must stay well within the window, so that they remain cached. */
    public boolean mayGather(F follower, long bytes) {
        return bytes < Math.min(MAX_BYTES, options.settings().window() / 2)
                && leader.counts(follower)
                && !options.spec().promptCommits()
                && !options.listener().waitsForMoreThanMajority();
    }

    /** Returns whether the follower is spare. If so, its entries are sent at the end of the period. */
    public boolean holdIfSpare(F follower) {
        if (!isSpare(follower)) {
            return false;
        }
        if (!isTimed) {
            isTimed = true;
            leader.after(PERIOD.minusNanos(Math.floorMod(now(), PERIOD.toNanos())), this::endPeriod);
        }
        return true;
    }

    /** Whether the replicas preferred to this follower form a majority without it. The leader is ranked by its own disk like any other. */
    private boolean isSpare(F follower) {
        List<BrokerId> voters = leader.voters();
        BrokerId self = options.self();
        int preferred = voters.contains(self) && times.prefers(self, follower.replica(), self) ? 1 : 0;
        for (F other : followers) {
            if (times.prefers(other.replica(), follower.replica(), self) && keepsUp(other)) {
                preferred++;
            }
        }
        return preferred >= Quorum.size(voters);
    }

    private boolean keepsUp(F follower) {
        return leader.counts(follower)
                && leader.isFedFromMemory(follower)
                && follower.unansweredNanos(now()) < PERIOD.toNanos();
    }

    private void endPeriod() {
        isTimed = false;
        for (F follower : followers) {
            long unanswered = follower.unansweredNanos(now());
            if (unanswered > times.of(follower.replica())) {
                times.add(follower.replica(), unanswered); // a broker that has stalled gives no other sample
            }
            leader.sendGathered(follower);
        }
    }

    private long now() {
        return options.timers().nanos();
    }
}

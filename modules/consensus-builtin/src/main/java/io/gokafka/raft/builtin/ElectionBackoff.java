package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a replica wait for another replica's election before starting its own. Concurrent elections split the vote, and each one costs
 * every voter a disk write, so with thousands of groups or a slow disk none would finish. The wait grows with each failed election.
 *
 * <p>Confined to the group's thread.
 */
final class ElectionBackoff {
    private static final int MAX_DOUBLINGS = 2;

    /** Brokers detect a dead leader within this time of each other. */
    private static final long NOTICE_NANOS = 1_000_000_000;

    private static final long MAX_PAUSE_NANOS = 10_000_000_000L;

    private final Supplier<Duration> first;

    /** The replica whose election or leadership is being waited for; null if none. */
    private @Nullable BrokerId organizer;

    /** When the wait for {@link #organizer} ends, in nanoseconds. */
    private long until;

    /** The number of {@link #await} calls since the last reset, which is the exponent of the backoff. */
    private int inVain;

    private boolean gaveWay;

    /** When voters began to reject this replica's pre-votes because they have a leader; empty if they are not doing so. */
    private OptionalLong ledSince = OptionalLong.empty();

    /** @param first the initial wait */
    ElectionBackoff(Supplier<Duration> first) {
        this.first = first;
    }

    /** Starts waiting for a coordinator that has this replica's vote, or for the winner that this replica announced. */
    void await(BrokerId holder, long now) {
        organizer = holder;
        until = now + (first.get().toNanos() << Math.min(inVain, MAX_DOUBLINGS));
        inVain++;
    }

    /**
     * Returns whether to yield to another replica's pre-vote. This replica yields only once until there is a leader, because the other replica's
     * election may fail where this replica's would succeed.
     */
    boolean giveWay(BrokerId asking, long now) {
        if (gaveWay) {
            return false;
        }
        gaveWay = true;
        organizer = asking;
        until = now + first.get().toNanos();
        return true;
    }

    /**
     * Handles a pre-vote that a voter rejected because it can reach a leader. Returns the pause before the next pre-vote, which is zero at
     * first and grows if the rejections persist, as they do behind a broken link. Pausing is harmless: that voter starts an election if its
     * leader dies.
     */
    Duration refusedAsLed(long now) {
        ledSince = OptionalLong.of(ledSince.orElse(now));
        long lasted = now - ledSince.orElseThrow();
        return Duration.ofNanos(lasted < NOTICE_NANOS ? 0 : Math.min(lasted, MAX_PAUSE_NANOS));
    }

    /** Forgets the rejected pre-votes, and returns whether there were any. */
    boolean forgetRefusals() {
        boolean wasRefused = ledSince.isPresent();
        ledSince = OptionalLong.empty();
        return wasRefused;
    }

    /** The remaining wait in nanoseconds. */
    long left(long now) {
        return organizer == null ? 0 : Math.max(0, until - now);
    }

    /** Ends the wait if the coordinator is unreachable. */
    void onlyFor(Predicate<BrokerId> inReach) {
        if (organizer != null && !inReach.test(organizer)) {
            organizer = null;
        }
    }

    /** Resets the backoff. */
    void end() {
        organizer = null;
        inVain = 0;
        forgetRefusals();
        gaveWay = false;
    }
}

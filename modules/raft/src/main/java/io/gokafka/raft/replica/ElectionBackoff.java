package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a replica wait for another replica's election before starting its own. Concurrent elections split the votes, and each vote costs every voter
 * a disk write. With thousands of groups or a slow disk, no election would finish. The wait grows with each failed election.
 *
 * <p>For the group's thread.
 */
final class ElectionBackoff {
    private static final int MOST_DOUBLINGS = 2;

    /** Brokers notice a dead leader within this time of each other. */
    private static final long NOTICE_NANOS = 1_000_000_000;

    private static final long LONGEST_PAUSE_NANOS = 10_000_000_000L;

    private final Supplier<Duration> first;
    private @Nullable BrokerId organizer;
    private long until;
    private int inVain;
    private boolean gaveWay;
    private OptionalLong ledSince = OptionalLong.empty();

    /** @param first the initial wait */
    ElectionBackoff(Supplier<Duration> first) {
        this.first = first;
    }

    /** Waits for a replica that has this replica's vote, or that was named as leader. */
    void await(BrokerId holder, long now) {
        organizer = holder;
        until = now + (first.get().toNanos() << Math.min(inVain, MOST_DOUBLINGS));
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
     * A voter has refused a pre-vote, because that voter reaches a leader. Returns the pause before the next pre-vote: none at first, and a growing
     * one when the refusals last, as behind a broken link. The refusing voter organises the election when its leader dies.
     */
    Duration refusedAsLed(long now) {
        ledSince = OptionalLong.of(ledSince.orElse(now));
        long lasted = now - ledSince.orElseThrow();
        return Duration.ofNanos(lasted < NOTICE_NANOS ? 0 : Math.min(lasted, LONGEST_PAUSE_NANOS));
    }

    /** The refusals are out of date. Returns whether there were any. */
    boolean forgetRefusals() {
        boolean wasRefused = ledSince.isPresent();
        ledSince = OptionalLong.empty();
        return wasRefused;
    }

    /** The remaining wait in nanoseconds. */
    long left(long now) {
        return organizer == null ? 0 : Math.max(0, until - now);
    }

    /** Ends the wait if the organiser is unreachable. */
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

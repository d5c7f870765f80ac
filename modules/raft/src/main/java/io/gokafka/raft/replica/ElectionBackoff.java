package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whose election a replica waits for before it holds one itself. Two at a time spoil each other's votes, and each vote costs all voters a
 * write to the disk: where thousands of groups elect at once, or a disk is slow, none would come to an end. The time grows with each
 * election that came to nothing.
 *
 * <p>For the group's thread.
 */
final class ElectionBackoff {
    private static final int MOST_DOUBLINGS = 2;

    private final Supplier<Duration> first;
    private @Nullable BrokerId organizer;
    private long until;
    private int inVain;
    private boolean gaveWay;

    /** Waits at first for so long. */
    ElectionBackoff(Supplier<Duration> first) {
        this.first = first;
    }

    /** Another replica has this one's vote, or is the one to lead. */
    void await(BrokerId holder, long now) {
        organizer = holder;
        until = now + (first.get().toNanos() << Math.min(inVain, MOST_DOUBLINGS));
        inVain++;
    }

    /**
     * Another replica asks whether it would be elected; says whether to let it go first. That is done once until there is a leader: its election may be
     * in vain where this one's is not.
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

    /** For how many nanoseconds more. */
    long left(long now) {
        return organizer == null ? 0 : Math.max(0, until - now);
    }

    /** Who is out of reach is not waited for. */
    void onlyFor(Predicate<BrokerId> inReach) {
        if (organizer != null && !inReach.test(organizer)) {
            organizer = null;
        }
    }

    /** There is a leader. */
    void end() {
        organizer = null;
        inVain = 0;
        gaveWay = false;
    }
}

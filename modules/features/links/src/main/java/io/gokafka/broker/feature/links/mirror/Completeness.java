package io.gokafka.broker.feature.links.mirror;

/**
 * Tracks the time up to which a mirror has seen all of its source's tombstones and markers. The source keeps a tombstone for {@code
 * delete.retention.ms} after it is written, so a mirror that has everything the source had at some time cannot miss one until that much
 * later.
 *
 * <p>Times are epoch milliseconds. Not thread-safe.
 */
final class Completeness {
    private static final long NO_TARGET = -1;

    private long since;
    private long targetOffset = NO_TARGET;
    private long targetTime;

    Completeness(long since) {
        this.since = since;
    }

    long since() {
        return since;
    }

    /** Call when the mirror has nothing that a tombstone could delete, or an operator has accepted the loss. */
    void restart(long time) {
        since = time;
    }

    /**
     * Records the source's end offset at some time, and the mirror's current one. Returns whether the mirror has reached a recorded end.
     */
    boolean observe(long sourceEnd, long time, long mirrorEnd) {
        if (sourceEnd < mirrorEnd) {
            return false; // a new leader at the source does not know its high watermark yet
        }
        boolean hasReached = sourceEnd == mirrorEnd || (targetOffset != NO_TARGET && mirrorEnd >= targetOffset);
        if (hasReached) {
            since = Math.max(since, sourceEnd == mirrorEnd ? time : targetTime);
        }
        if (hasReached || targetOffset == NO_TARGET) {
            targetOffset = sourceEnd;
            targetTime = time;
        }
        return hasReached;
    }
}

package io.gokafka.broker.feature.links.copy;

/**
 * Knows since when a copy needs no older tombstone or marker of its source. The source keeps a tombstone for {@code delete.retention.ms} after
 * it was written. So a copy that has everything the source had at some time misses no tombstone until that much later.
 *
 * <p>Times are milliseconds since 1970. Threading: for one thread.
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

    /** The copy has nothing that a tombstone could delete, or an operator has accepted the loss. */
    void restart(long time) {
        since = time;
    }

    /** The source ended at an offset at some time, and the copy ends at another offset now. Returns whether the copy has reached such an end. */
    boolean observe(long sourceEnd, long time, long copyEnd) {
        if (sourceEnd < copyEnd) {
            return false; // a new leader of the source does not know its high watermark yet
        }
        boolean hasReached = sourceEnd == copyEnd || (targetOffset != NO_TARGET && copyEnd >= targetOffset);
        if (hasReached) {
            since = Math.max(since, sourceEnd == copyEnd ? time : targetTime);
        }
        if (hasReached || targetOffset == NO_TARGET) {
            targetOffset = sourceEnd;
            targetTime = time;
        }
        return hasReached;
    }
}

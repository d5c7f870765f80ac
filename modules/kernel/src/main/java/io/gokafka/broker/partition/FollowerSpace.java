package io.gokafka.broker.partition;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides whether one follower has disk space for records.
 *
 * <p>A tiered partition frees its disks by committed entries, and those entries come after the leader's uncommitted records. So a follower on a
 * full disk may be allowed to take those records into the rest of the reserve.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class FollowerSpace {
    private final FreeSpace disk;
    private final AtomicBoolean hasRefused = new AtomicBoolean();
    private volatile boolean usesRestOfReserve;

    FollowerSpace(FreeSpace disk) {
        this.disk = disk;
    }

    boolean allowsAppend(int bytes) {
        if (disk.allowsFollowerAppend(bytes) || (usesRestOfReserve && disk.allowsAppendToFreeSpace(bytes))) {
            return true;
        }
        hasRefused.set(true);
        return false;
    }

    /** Whether the follower has refused records since the last call. */
    public boolean takeRefusal() {
        return hasRefused.getAndSet(false);
    }

    /** Allows or forbids appends into the rest of the reserve. */
    public void useRestOfReserve(boolean isAllowed) {
        usesRestOfReserve = isAllowed;
    }
}

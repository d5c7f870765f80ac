package io.gokafka.broker.partition;

import java.util.concurrent.atomic.AtomicLong;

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
    private final AtomicLong allowedInReserve = new AtomicLong();

    FollowerSpace(FreeSpace disk) {
        this.disk = disk;
    }

    boolean allowsAppend(int bytes) {
        if (disk.allowsFollowerAppend(bytes)) {
            return true;
        }
        if (allowedInReserve.get() <= 0 || bytes > disk.restOfReserve()) {
            return false;
        }
        allowedInReserve.addAndGet(-bytes);
        return true;
    }

    /** Lets about this many bytes go into the rest of the reserve, instead of the bytes that were allowed before. */
    public void allowInReserve(long bytes) {
        allowedInReserve.set(bytes);
    }
}

package io.gokafka.broker.disk;

import io.gokafka.api.request.DescribeUsage;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Tracks the free space on a disk. Leaders stop accepting records when it falls below the reserve, and followers stop appending below half
 * the reserve. Both resume at 1.25 times the reserve. Writes that can be deferred are only allowed if they leave the reserve intact. The
 * owner refreshes the measurement periodically, and it also refreshes automatically after many bytes have been written.
 *
 * <p>Threading: thread-safe.
 */
public final class DiskSpace implements FreeSpace {
    private static final System.Logger LOG = System.getLogger(DiskSpace.class.getName());

    /** On a small disk, the reserve is capped at the disk size divided by this. */
    private static final int SMALLEST_PART = 20;

    /** The last {@code 1 / LAST_PART} of the reserve is never used for records. */
    private static final int LAST_PART = 8;

    /** Up to {@code 1 / UNSEEN_PART} of the reserve may be written between two measurements. */
    private static final int UNSEEN_PART = 8;

    /** With less free space than this, a reopened replica would soon fail again. */
    private static final long BYTES_TO_REOPEN = 512 << 10;

    /** Measures disk space, in bytes. */
    public interface Probe {
        /** The space available for writing. */
        long usable() throws IOException;

        /** The total size of the disk. */
        long total() throws IOException;

        /** Returns a probe that excludes the bytes held back for other purposes from the usable space. */
        default Probe without(LongSupplier heldBack) {
            Probe whole = this;
            return new Probe() {
                @Override
                public long usable() throws IOException {
                    return Math.max(0, whole.usable() - heldBack.getAsLong());
                }

                @Override
                public long total() throws IOException {
                    return whole.total();
                }
            };
        }

        /** Returns a probe for the disk that holds a directory. */
        static Probe of(Path directory) {
            return new Probe() {
                @Override
                public long usable() throws IOException {
                    return PortableFiles.usableSpace(directory);
                }

                @Override
                public long total() throws IOException {
                    return PortableFiles.totalSpace(directory);
                }
            };
        }
    }

    private final String name;
    private final Probe probe;
    private final long reserve;
    private final AtomicLong unseen = new AtomicLong();
    private volatile long usable = Long.MAX_VALUE;
    private volatile long total;
    private volatile boolean low;
    private boolean unknown;

    /**
     * Takes the first measurement.
     *
     * @param name a human-readable name for the location
     * @param wanted the reserve in bytes, or 0 for none; capped at one twentieth of the disk size
     */
    public DiskSpace(String name, Probe probe, long wanted) {
        this.name = name;
        this.probe = probe;
        this.reserve = wanted == 0 ? 0 : reserve(wanted);
        look();
    }

    private long reserve(long wanted) {
        try {
            return Math.min(wanted, probe.total() / SMALLEST_PART);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot determine the disk size for " + name, e);
            return wanted;
        }
    }

    /** Measures the disk again. */
    public synchronized void look() {
        unseen.set(0);
        try {
            usable = probe.usable();
            total = probe.total();
            unknown = false;
        } catch (IOException e) {
            // For example, out of file descriptors. Warn once, and keep the last known values.
            LOG.log(
                    unknown ? Level.DEBUG : Level.WARNING,
                    "Cannot determine the free disk space for {0}: {1}",
                    name,
                    e);
            unknown = true;
            return;
        }
        if (!low && usable < reserve) {
            low = true;
            LOG.log(
                    Level.WARNING,
                    "Disk for {0} is full ({1} bytes free, {2} reserved); rejecting writes until space is freed",
                    name,
                    Long.toString(usable),
                    Long.toString(reserve));
        } else if (low && usable >= reserve + reserve / 4) {
            low = false;
            LOG.log(Level.INFO, "Disk for {0} is no longer full ({1} bytes free)", name, Long.toString(usable));
        }
    }

    @Override
    public boolean hasFreeSpace() {
        return !low;
    }

    @Override
    public boolean allowsReopening() {
        return !low || usable >= BYTES_TO_REOPEN;
    }

    @Override
    public boolean allowsLeaderAppend(int bytes) {
        count(bytes);
        return !low;
    }

    @Override
    public boolean allowsFollowerAppend(int bytes) {
        count(bytes);
        return !low || usable - unseen.get() >= reserve / 2;
    }

    @Override
    public long restOfReserve() {
        look();
        return Math.max(0, usable - reserve / LAST_PART);
    }

    /** A follower stops at half the reserve and always leaves an eighth free. A third of the reserve fits in between. */
    @Override
    public long maxUncommittedBytes() {
        return reserve == 0 ? Long.MAX_VALUE : reserve / 3;
    }

    @Override
    public boolean allowsLearnerAppend(int bytes) {
        count(bytes);
        return !low && usable - bytes >= 2 * reserve;
    }

    @Override
    public boolean leavesReserve(long bytes) {
        look();
        return !low && usable - bytes >= reserve;
    }

    private void count(int bytes) {
        if (reserve > 0 && unseen.addAndGet(bytes) > reserve / UNSEEN_PART) {
            look();
        }
    }

    /** The disk usage as of the last measurement. */
    public DescribeUsage.Disk stats() {
        return total == 0 ? new DescribeUsage.Disk(0, 0, 0) : new DescribeUsage.Disk(total, usable, reserve);
    }
}

package io.gokafka.broker.partition;

import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.Isolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Waits until partitions can have so many more bytes, or are not what they were, or the time is up. It reads nothing: it counts what is
 * committed meanwhile.
 *
 * <p>Threading: for the thread that started it.
 */
public final class FetchWait implements AutoCloseable {
    /** More than any reader waits for, and not so much that a sum of it overflows. */
    private static final long ANY = Integer.MAX_VALUE;

    /** A partition, and where it stood when it was read. */
    private static final class Watched {
        private final HostedPartition partition;
        private final long offset;
        private final Isolation isolation;
        private Role role;
        private boolean stopped;
        private long bytes;
        private long highWatermark;
        private long end;

        Watched(HostedPartition partition, long offset, Isolation isolation) {
            this.partition = partition;
            this.offset = offset;
            this.isolation = isolation;
            mark();
        }

        void mark() {
            role = partition.replica().role();
            stopped = hasStopped();
            bytes = partition.reader().committedBytes();
            highWatermark = partition.reader().highWatermark();
            end = partition.reader().end(isolation);
        }

        /**
         * Bytes that were counted early, before the mark, are missing here: so a record counts for a byte at least. What belongs to a transaction
         * counts when that has ended, with all that was held back by it. Delayed records count when they are due.
         */
        long growth() {
            PartitionReader reader = partition.reader();
            long now = reader.end(isolation);
            if (now == end) {
                return 0;
            }
            boolean heldBack = end < highWatermark;
            return heldBack ? ANY : Math.max(reader.committedBytes() - bytes, now - end);
        }

        private boolean hasStopped() {
            return partition.replica().status().isEmpty();
        }

        boolean hasChanged() {
            return !partition.replica().role().equals(role)
                    || hasStopped() != stopped
                    || partition.reader().logStartOffset() > offset;
        }
    }

    private final WakeUp wakeUp = new WakeUp();
    private final List<Watched> watched = new ArrayList<>();
    private final long deadline;
    private boolean over;

    private FetchWait(long deadline) {
        this.deadline = deadline;
    }

    /** Starts the clock. */
    public static FetchWait start(Duration atMost) {
        FetchWait wait = new FetchWait(System.nanoTime() + atMost.toNanos());
        wait.over = atMost.isZero();
        return wait;
    }

    /** Watches one more partition, which is read from an offset. */
    public void watch(HostedPartition partition, long offset, Isolation isolation) {
        partition.replica().highWatermark().add(wakeUp);
        watched.add(new Watched(partition, offset, isolation));
    }

    /** Forgets what happened so far; read the partitions after this, then {@link #await}. */
    public void mark() {
        watched.forEach(Watched::mark);
    }

    /**
     * Waits.
     *
     * @param bytes how much more there must be
     */
    public void await(long bytes) throws InterruptedException {
        while (!over) {
            wakeUp.reset();
            long wakeAt = nextDueOrDeadline();
            if (watched.stream().anyMatch(Watched::hasChanged) || growth() >= bytes) {
                return;
            }
            over = !wakeUp.await(wakeAt) && wakeAt == deadline;
        }
    }

    private long nextDueOrDeadline() {
        long sleep = Long.MAX_VALUE;
        for (Watched each : watched) {
            sleep = Math.min(sleep, each.partition.reader().nanosUntilDue());
        }
        if (sleep == Long.MAX_VALUE) {
            return deadline;
        }
        long now = System.nanoTime();
        return sleep < deadline - now ? now + sleep : deadline;
    }

    /**
     * Up to where a partition could be read at the mark, so before what was read since.
     *
     * @param which the partition, in the order in which they were given to be watched
     */
    public long markedEnd(int which) {
        return watched.get(which).end;
    }

    /**
     * Whether there is a committed record in a partition where it is read from, or later.
     *
     * @param which as for {@link #markedEnd}
     */
    public boolean hasRecord(int which) {
        Watched read = watched.get(which);
        return read.partition.reader().hasRecordFrom(read.offset, read.isolation);
    }

    private long growth() {
        return watched.stream().mapToLong(Watched::growth).sum();
    }

    /** Whether the time is up, also when there was always a reason to look again. */
    public boolean isOver() {
        return over || System.nanoTime() - deadline >= 0;
    }

    @Override
    public void close() {
        watched.forEach(w -> w.partition.replica().highWatermark().remove(wakeUp));
    }
}

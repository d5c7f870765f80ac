package io.gokafka.broker.feature.share;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.clock.ClusterClock;
import io.gokafka.broker.feature.share.OffsetRanges.Span;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Preserves per-key order. A job reaches the {@link SharePartition} only once all earlier jobs with its key are stored as finished or dead.
 * From then on, locks, retries and dead letters work as in any queue. No clock or I/O. Not thread-safe.
 */
final class KeyOrder {
    /** A stored lock lasts this much longer, because the next leader's clock may be ahead. */
    static final Duration CLOCK_MARGIN = ClusterClock.MAX_SKEW;

    /** How often to check whether a deleted job is still held by a receipt. */
    private static final long RECHECK_NANOS = Duration.ofMillis(100).toNanos();

    /** A record to deliver, with the hash of its key. */
    record Job(long offset, OptionalLong key) {}

    /**
     * All jobs in the log from the end of the previous stretch up to {@code last}.
     *
     * @param isGapExpired whether the offsets without a job once had one; false for markers and aborted records
     */
    record Stretch(long last, List<Job> jobs, boolean isGapExpired) {}

    /**
     * What earlier leaders stored about a job. One that is not due is either in its retry backoff or held by a member.
     *
     * @param isAdmitted whether the partition already has the job, because a receipt holds it and may settle it before its key is read
     */
    private record Past(int deliveries, int generation, long dueNanos, boolean isAdmitted) {}

    private final SharePartition partition;
    private final KeyLines lines = new KeyLines();

    /** The unfinished offsets that the partition has not received yet, because they are waiting in a line, unread or not produced. */
    private final OffsetRanges<Past> withheld = new OffsetRanges<>();

    /** Withheld offsets that turned out to have no job, until that is stored. */
    private final OffsetRanges<Stage> gone = new OffsetRanges<>();

    /** All locks of earlier leaders end by this time. */
    private final long earlierLocksEnd;

    /** All jobs before this offset are in a line, finished or dead. */
    private long readUpTo;

    private long readsAgainAt;

    KeyOrder(ShareState state, List<OffsetGap> gaps, Moment now) {
        Duration lock = now.config().recordLockDuration().plus(CLOCK_MARGIN);
        long longest = Math.max(lock.toMillis(), now.config().maxRetryBackoff().toMillis());
        List<Range> admitted = new ArrayList<>();
        for (Range range : state.ranges()) {
            if (range.stage() == Stage.AVAILABLE) {
                Duration left = Duration.ofMillis(Math.clamp(range.dueTime() - now.millis(), 0, longest));
                withheld.put(
                        range.firstOffset(),
                        range.lastOffset(),
                        new Past(
                                range.deliveryCount(),
                                range.generation(),
                                now.nanos() + left.toNanos(),
                                range.isLocked()));
            }
            if (range.stage() != Stage.AVAILABLE || range.isLocked()) {
                admitted.add(range);
            }
        }
        withheld.put(
                Math.min(state.endOffset(), Long.MAX_VALUE - 1),
                Long.MAX_VALUE - 1,
                new Past(0, 0, now.nanos(), false));
        earlierLocksEnd = now.nanos() + lock.toNanos();
        readsAgainAt = now.nanos();
        // With this end, the partition treats no offset as new.
        partition = new SharePartition(
                new ShareState(
                        state.key(),
                        state.epoch(),
                        state.term(),
                        Long.MAX_VALUE,
                        admitted,
                        state.retried(),
                        state.dead(),
                        state.dropped(),
                        state.expired(),
                        state.ended()),
                gaps,
                now);
    }

    SharePartition partition() {
        return partition;
    }

    KeyLines lines() {
        return lines;
    }

    /** The first unfinished offset whose key is not known. */
    long firstUnread() {
        return withheld.firstFrom(readUpTo).orElse(Long.MAX_VALUE);
    }

    /** Whether {@link #read} would take a job. */
    boolean mayRead(int maxEntries, Moment now) {
        return lines.entries() < maxEntries && partition.ranges() < now.maxRanges() && now.nanos() - readsAgainAt >= 0;
    }

    /**
     * Adds jobs to their lines while there is room.
     *
     * @param stretches the log from {@link #firstUnread} on, with no job omitted
     */
    void read(List<Stretch> stretches, int maxEntries, Moment now) {
        for (Stretch stretch : stretches) {
            for (Job job : stretch.jobs) {
                if (!mayRead(maxEntries, now) || !passGap(job.offset - 1, stretch.isGapExpired, now)) {
                    return;
                }
                if (job.offset == firstUnread()) {
                    readUpTo = job.offset + 1;
                    // A job that was received before the queue became ordered cannot wait behind others.
                    boolean isOutOfTurn = lines.has(job.key) && isAdmitted(job.offset);
                    if (lines.add(job.offset, isOutOfTurn ? OptionalLong.empty() : job.key)) {
                        admit(job.offset, now);
                    }
                }
            }
            if (!passGap(stretch.last, stretch.isGapExpired, now)) {
                return;
            }
        }
    }

    /**
     * Finishes the unread offsets up to {@code last}, which have no jobs. Returns false at a deleted job that a worker may still hold. Its
     * key is unknown, so all later jobs must wait.
     */
    private boolean passGap(long last, boolean isExpired, Moment now) {
        for (Span<Past> span : withheld.within(readUpTo, last)) {
            long held = span.value().isAdmitted
                    ? RECHECK_NANOS
                    : Math.min(span.value().dueNanos - now.nanos(), earlierLocksEnd - now.nanos());
            if (held > 0) {
                readsAgainAt = now.nanos() + held;
                return false;
            }
            finishWithheld(span.first(), span.last(), isExpired);
        }
        return true;
    }

    private void finishWithheld(long first, long last, boolean isExpired) {
        var _ = withheld.remove(first, last);
        gone.put(first, last, Stage.FINISHED);
        partition.skipWithheld(first, last, isExpired);
    }

    private void admit(long offset, Moment now) {
        Past past = withheld.remove(offset, offset).getFirst().value();
        if (!past.isAdmitted) {
            partition.admit(offset, past.deliveries, past.generation, past.dueNanos, now);
        }
    }

    private boolean isAdmitted(long offset) {
        return withheld.within(offset, offset).getFirst().value().isAdmitted;
    }

    /** The generation of a job that is waiting for its turn or for a worker. */
    OptionalInt waitingGeneration(long offset) {
        return withheld.within(offset, offset).stream()
                .filter(span -> !span.value().isAdmitted)
                .map(span -> OptionalInt.of(span.value().generation))
                .findFirst()
                .orElseGet(() -> partition.waitingGeneration(offset));
    }

    /**
     * Finishes the jobs between two offsets, whose records were deleted. One that a worker may hold blocks its key until the lock expires.
     */
    void skipDeleted(long first, long last, Moment now) {
        if (first > last) {
            return;
        }
        lines.dropWaiting(first, last).forEach(run -> finishWithheld(run.first(), run.last(), true));
        if (lines.hasFirstJobIn(first, last)) {
            partition.endBackoffs(first, last, now.nanos() - earlierLocksEnd >= 0);
        }
        partition.skipDeleted(first, last);
        if (first <= readUpTo) {
            var _ = passGap(last, true, now);
        }
    }

    /**
     * What must be stored before a worker can rely on its locks. The next leader treats a stored lock as a pause. Offsets without jobs are
     * included, because the next leader's replica may be compacted later, and it would then deliver a key's earlier job after these.
     */
    List<Range> toStore(List<KeyLines.Run> held, Moment now) {
        List<Range> ranges = new ArrayList<>();
        held.forEach(run -> ranges.addAll(partition.locksToStore(run.first(), run.last(), now)));
        if (!ranges.isEmpty()) {
            gone.all().forEach(span -> ranges.add(new Range(span.first(), span.last(), Stage.FINISHED, 0, 0)));
        }
        return ranges;
    }

    /** Advances the lines whose first jobs were ended by a stored change. */
    void stored(SharePartition.Change change, Moment now) {
        for (Range range : change.ranges()) {
            if (range.stage() != Stage.AVAILABLE) {
                var _ = gone.remove(range.firstOffset(), range.lastOffset());
                var _ = withheld.remove(range.firstOffset(), range.lastOffset());
                lines.finish(range.firstOffset(), range.lastOffset()).forEach(next -> admit(next, now));
            }
        }
    }
}

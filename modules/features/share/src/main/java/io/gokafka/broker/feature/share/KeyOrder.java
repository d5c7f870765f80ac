package io.gokafka.broker.feature.share;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.feature.share.OffsetRanges.Span;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Keeps the order of each key. A job reaches the {@link SharePartition} only when all earlier jobs of its key are stored as finished or dead. From
 * then on, locks, retries and dead letters work as in any queue. Pure: no clock, no I/O. Not thread-safe.
 */
final class KeyOrder {
    /** A stored lock lasts so much longer, because the next leader's clock may be ahead. */
    static final Duration CLOCK_MARGIN = Duration.ofSeconds(2);

    /** A record to deliver, with the hash of its key. */
    record Job(long offset, OptionalLong key) {}

    /**
     * All jobs of the log from the end of the stretch before, up to {@code last}.
     *
     * @param isGapExpired whether an offset without a job was a job once; false for markers and aborted records
     */
    record Stretch(long last, List<Job> jobs, boolean isGapExpired) {}

    /** What earlier leaders have stored about a job. A job that is not due is in its retry backoff, or a worker holds the job. */
    private record Past(int deliveries, long dueNanos) {}

    private final SharePartition partition;
    private final KeyLines lines = new KeyLines();

    /** The unfinished offsets that the partition has not got yet: waiting in a line, unread, or not produced. */
    private final OffsetRanges<Past> withheld = new OffsetRanges<>();

    /** Withheld offsets that have turned out to have no job, until that is stored. */
    private final OffsetRanges<Stage> gone = new OffsetRanges<>();

    /** All locks of earlier leaders end by this time. */
    private final long earlierLocksEnd;

    /** All jobs before this offset are in a line, finished or dead. */
    private long readUpTo;

    private long readsAgainAt;

    KeyOrder(ShareState state, List<OffsetGap> gaps, Moment now) {
        Duration lock = now.config().recordLockDuration().plus(CLOCK_MARGIN);
        long longest = Math.max(lock.toMillis(), now.config().maxRetryBackoff().toMillis());
        List<Range> dead = new ArrayList<>();
        for (Range range : state.ranges()) {
            if (range.stage() == Stage.AVAILABLE) {
                Duration left = Duration.ofMillis(Math.clamp(range.dueTime() - now.millis(), 0, longest));
                withheld.put(
                        range.firstOffset(),
                        range.lastOffset(),
                        new Past(range.deliveryCount(), now.nanos() + left.toNanos()));
            } else {
                dead.add(range);
            }
        }
        withheld.put(Math.min(state.endOffset(), Long.MAX_VALUE - 1), Long.MAX_VALUE - 1, new Past(0, now.nanos()));
        earlierLocksEnd = now.nanos() + lock.toNanos();
        readsAgainAt = now.nanos();
        // With this end, the partition takes no offset for new.
        partition = new SharePartition(
                new ShareState(
                        state.key(),
                        state.epoch(),
                        state.term(),
                        Long.MAX_VALUE,
                        dead,
                        state.retried(),
                        state.dead(),
                        state.dropped(),
                        state.expired()),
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
     * Puts jobs into their lines, as far as there is room.
     *
     * @param stretches what the log has from {@link #firstUnread} on, without leaving a job out
     */
    void read(List<Stretch> stretches, int maxEntries, Moment now) {
        for (Stretch stretch : stretches) {
            for (Job job : stretch.jobs) {
                if (!mayRead(maxEntries, now) || !passGap(job.offset - 1, stretch.isGapExpired, now)) {
                    return;
                }
                if (job.offset == firstUnread()) {
                    readUpTo = job.offset + 1;
                    if (lines.add(job.offset, job.key)) {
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
     * Finishes the unread offsets up to {@code last}, which have no jobs. Returns false at a deleted job that a worker may still hold. Nobody knows
     * the key of such a job, so all later jobs wait.
     */
    private boolean passGap(long last, boolean isExpired, Moment now) {
        for (Span<Past> span : withheld.within(readUpTo, last)) {
            long held = Math.min(span.value().dueNanos - now.nanos(), earlierLocksEnd - now.nanos());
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
        partition.admit(offset, past.deliveries, past.dueNanos, now);
    }

    /** Finishes jobs between two offsets, whose records are deleted. A job that a worker may hold keeps its key until the lock ends. */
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
     * What must be stored before a worker may rely on its locks. The next leader takes a stored lock for a pause. The offsets without jobs go along:
     * the next leader's replica may be compacted later, and would deliver an earlier job of a key after these jobs.
     */
    List<Range> toStore(List<KeyLines.Run> held, Moment now) {
        List<Range> ranges = new ArrayList<>();
        held.forEach(run -> ranges.addAll(partition.locksAsPauses(run.first(), run.last(), CLOCK_MARGIN, now)));
        if (!ranges.isEmpty()) {
            gone.all().forEach(span -> ranges.add(new Range(span.first(), span.last(), Stage.FINISHED, 0, 0)));
        }
        return ranges;
    }

    /** Advances the lines whose first jobs a stored change has ended. */
    void stored(SharePartition.Change change, Moment now) {
        for (Range range : change.ranges()) {
            if (range.stage() != Stage.AVAILABLE) {
                var _ = gone.remove(range.firstOffset(), range.lastOffset());
                lines.finish(range.firstOffset(), range.lastOffset()).forEach(next -> admit(next, now));
            }
        }
    }
}

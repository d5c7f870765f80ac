package io.gokafka.api.request;

import java.util.List;
import java.util.UUID;

/**
 * The stored state of a share group in one partition. Offsets from {@code endOffset} on have no recorded delivery, and those before it are
 * finished unless they are in a range.
 *
 * @param epoch increases when the offsets are reset or deleted
 * @param term the newest term whose leader has opened the state, or in which the state was reset
 * @param ranges the unfinished offsets before {@code endOffset}, in ascending order
 * @param retried see {@link QueueFigures#retried}
 * @param dead see {@link QueueFigures#dead}
 * @param dropped see {@link QueueFigures#dropped}
 * @param expired see {@link QueueFigures#expired}
 * @param ended the last few finished ranges with a {@linkplain Range#generation generation} above 1, oldest first. They tell a
 *     receipt that finished its job from an earlier one. A first range of generation 0 covers the offsets that may have been forgotten
 */
public record ShareState(
        Key key,
        long epoch,
        long term,
        long endOffset,
        List<Range> ranges,
        long retried,
        long dead,
        long dropped,
        long expired,
        List<Range> ended) {
    /** A state without dropped or expired records. */
    public ShareState(Key key, long epoch, long term, long endOffset, List<Range> ranges, long retried, long dead) {
        this(key, epoch, term, endOffset, ranges, retried, dead, 0, 0, List.of());
    }

    public ShareState {
        ranges = List.copyOf(ranges);
        ended = List.copyOf(ended);
    }

    /** All offsets before this one are finished. */
    public long startOffset() {
        return ranges.isEmpty() ? endOffset : ranges.getFirst().firstOffset();
    }

    /** A share group in one partition. */
    public record Key(String group, UUID topicId, int partition) {}

    /** The stored states of a record. A record never goes back to an earlier one. */
    public enum Stage {
        /** The record can be delivered. */
        AVAILABLE,
        /** The record has reached the delivery limit, and is waiting to be dead-lettered. */
        EXHAUSTED,
        /** The record was rejected, and is waiting to be dead-lettered. */
        REJECTED,
        /** The record is acknowledged or archived. */
        FINISHED
    }

    /**
     * Consecutive offsets in the same state.
     *
     * @param lastOffset inclusive
     * @param dueTime when available records may be delivered again, in milliseconds since the epoch; 0 for immediately
     * @param generation the only {@linkplain Job#receipt receipt} that is valid for these records; 0 if they never had one
     * @param lockMillis positive if that receipt holds the records until {@code dueTime}. It is the time that was left when the lock was
     *     stored, which bounds the lock if a clock jumps
     * @param reason the worker's explanation for dead records; may be empty
     */
    public record Range(
            long firstOffset,
            long lastOffset,
            Stage stage,
            int deliveryCount,
            long dueTime,
            int generation,
            long lockMillis,
            String reason) {
        /** Records that never had a receipt. */
        public Range(long firstOffset, long lastOffset, Stage stage, int deliveryCount, long dueTime) {
            this(firstOffset, lastOffset, stage, deliveryCount, dueTime, 0, 0, "");
        }

        /** Whether a receipt holds the records. */
        public boolean isLocked() {
            return lockMillis > 0;
        }

        /** The same state for other offsets. */
        public Range between(long first, long last) {
            return new Range(first, last, stage, deliveryCount, dueTime, generation, lockMillis, reason);
        }
    }
}

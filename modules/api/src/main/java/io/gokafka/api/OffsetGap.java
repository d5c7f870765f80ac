package io.gokafka.api;

import java.util.List;

/**
 * A range of offsets that a restore skipped because the topic it replaced had already used them. They hold no records.
 *
 * @param from the first offset of the gap
 * @param to the offset after the gap; equal to {@code from} if nothing was skipped
 */
public record OffsetGap(long from, long to) {
    /**
     * Counts the offsets from {@code start} (inclusive) to {@code end} (exclusive) that lie outside the gaps, which must be disjoint. Never
     * negative.
     */
    public static long countOutside(List<OffsetGap> gaps, long start, long end) {
        long count = Math.max(0, end - start);
        for (OffsetGap gap : gaps) {
            count -= Math.max(0, Math.min(end, gap.to) - Math.max(start, gap.from));
        }
        return count;
    }

    /** The offset that lies {@code count} offsets before {@code end}, not counting those in these ascending gaps. It may be negative. */
    public static long stepBack(List<OffsetGap> gaps, long end, long count) {
        long offset = end - count;
        for (OffsetGap gap : gaps.reversed()) {
            if (offset < gap.to) {
                offset -= Math.max(0, Math.min(end, gap.to) - gap.from);
            }
        }
        return offset;
    }
}

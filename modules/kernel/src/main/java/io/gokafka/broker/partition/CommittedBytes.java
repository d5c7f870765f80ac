package io.gokafka.broker.partition;

/**
 * Counts the committed bytes of a log, so that a fetch can wait for its minimum size without reading. The count only grows. It may include bytes
 * early but never late, because uncommitted batches are tracked in at most {@link #STEPS} steps. Bytes that were counted early are not counted again
 * at their commit.
 *
 * <p>Threading: {@link #total} for any thread, the rest for one at a time.
 */
final class CommittedBytes {
    private static final int STEPS = 256;

    /** A ring buffer that grows up to {@link #STEPS}, because most partitions never have much in flight. */
    private long[] baseOffsets = new long[2];

    private long[] totals = new long[2];
    private int first;
    private int size;
    private long appended;
    private volatile long committed;

    /** The count. Only the difference between two counts has a meaning. */
    long total() {
        return committed;
    }

    void appended(long baseOffset, int bytes) {
        appended += bytes;
        if (size == totals.length && size < STEPS) {
            baseOffsets = doubled(baseOffsets);
            totals = doubled(totals);
            first = 0;
        }
        if (size < STEPS) {
            int at = (first + size++) % totals.length;
            baseOffsets[at] = baseOffset;
            totals[at] = appended;
        } else {
            totals[(first + size - 1) % STEPS] = appended;
        }
    }

    private long[] doubled(long[] ring) {
        long[] larger = new long[2 * size];
        System.arraycopy(ring, first, larger, 0, size - first);
        System.arraycopy(ring, 0, larger, size - first, first);
        return larger;
    }

    /** The log was truncated or reset. The uncommitted bytes count as committed, so that no byte counts late. */
    void rewritten() {
        size = 0;
        committed = appended;
    }

    /** Counts the batches below the high watermark. */
    void committed(long highWatermark) {
        long total = committed;
        while (size > 0 && baseOffsets[first] < highWatermark) {
            total = totals[first];
            first = (first + 1) % totals.length;
            size--;
        }
        committed = total;
    }
}

package io.gokafka.broker.compaction;

import io.gokafka.api.record.RecordBatch;
import java.util.LinkedHashMap;

/**
 * The last batch of each idempotent producer, which tells later which of its batches are repeated, and the marker of its last transaction,
 * which tells its epoch. Of more producers than a partition remembers, those that have been silent longest are left out.
 *
 * <p>Threading: for one thread.
 */
final class LastBatches {
    private static final long NONE = -1;

    /**
     * Of one producer.
     *
     * @param batch base offset of its last batch of records, or {@link #NONE}
     * @param marker offset of its last marker, or {@link #NONE}
     */
    private record Last(long batch, long marker) {}

    private final long fromOffset;
    private final int maxProducers;
    private final LinkedHashMap<Long, Last> offsets = new LinkedHashMap<>();

    /**
     * Empty.
     *
     * @param fromOffset batches below do not count. It is an offset and no time, so that of a producer's batches the last is the last
     *     that goes
     * @param maxProducers how many producers there may be
     */
    LastBatches(long fromOffset, int maxProducers) {
        this.fromOffset = fromOffset;
        this.maxProducers = maxProducers;
    }

    /** Notes a batch that takes offsets; in their order. */
    void note(RecordBatch batch) {
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID || batch.baseOffset() < fromOffset) {
            return;
        }
        Last before = offsets.remove(batch.producerId());
        long at = batch.baseOffset();
        offsets.put(
                batch.producerId(),
                batch.isControl()
                        ? new Last(before == null ? NONE : before.batch(), at)
                        : new Last(at, before == null ? NONE : before.marker()));
        if (offsets.size() > maxProducers) {
            offsets.pollFirstEntry();
        }
    }

    /** Whether a batch is one of them. */
    boolean has(RecordBatch batch) {
        Last last = offsets.get(batch.producerId());
        return last != null && batch.baseOffset() == (batch.isControl() ? last.marker() : last.batch());
    }
}

package io.gokafka.broker.compaction;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.common.topic.KeyStamp;
import java.util.LinkedHashMap;

/**
 * Tracks each idempotent producer's last batch, which is needed later to detect duplicates, and its last transaction marker, which gives
 * its epoch. If there are more producers than a partition remembers, those that have been idle longest are dropped.
 *
 * <p>Threading: not thread-safe.
 */
final class LastBatches {
    private static final long NONE = -1;

    /**
     * The last offsets of one producer.
     *
     * @param batch the base offset of its last batch of records, or {@link #NONE}
     * @param marker the offset of its last marker, or {@link #NONE}
     */
    private record Last(long batch, long marker) {}

    private final long fromOffset;
    private final int maxProducers;
    private final LinkedHashMap<Long, Last> offsets = new LinkedHashMap<>();

    /**
     * Creates an empty instance.
     *
     * @param fromOffset batches below this offset are ignored. It is an offset rather than a time, so that a producer's last batch is also
     *     the last to be removed
     * @param maxProducers the maximum number of producers to track
     */
    LastBatches(long fromOffset, int maxProducers) {
        this.fromOffset = fromOffset;
        this.maxProducers = maxProducers;
    }

    /** Records a batch that consumes offsets. Must be called in offset order. */
    void note(RecordBatch batch) {
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID
                || KeyStamp.isOn(batch)
                || batch.baseOffset() < fromOffset) {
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

    /** Whether a batch is its producer's last batch or last marker. */
    boolean has(RecordBatch batch) {
        Last last = offsets.get(batch.producerId());
        return last != null && batch.baseOffset() == (batch.isControl() ? last.marker() : last.batch());
    }
}

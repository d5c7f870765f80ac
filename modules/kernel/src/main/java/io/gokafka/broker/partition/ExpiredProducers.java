package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The last batches of the producers that have expired most recently. A batch that directly follows such a batch overtakes nothing, so
 * {@link SequenceGaps} need not wait for an earlier batch. An expired producer fences nobody, and its retries are not recognised.
 *
 * <p>Threading: the lock of the {@link ProducerTable} guards this object.
 */
final class ExpiredProducers {
    /** The most expired producers of a partition. */
    static final int MAX = 1_000;

    /** Marks an expired producer in a snapshot. An earlier version reads a producer that has long been silent, and lets it expire. */
    static final long LAST_SEEN = -1;

    private record Last(short epoch, ProducerEntry.Appended batch) {}

    /** The producer that expired first comes first. */
    private final LinkedHashMap<Long, Last> producers = new LinkedHashMap<>();

    void add(long producerId, ProducerEntry entry) {
        if (!entry.recent().isEmpty()) {
            producers.putLast(producerId, new Last(entry.epoch(), entry.recent().getLast()));
            shrinkTo(MAX);
        }
    }

    void remove(long producerId) {
        producers.remove(producerId);
    }

    void shrinkTo(int size) {
        while (producers.size() > size) {
            producers.pollFirstEntry();
        }
    }

    boolean isContinuedBy(RecordBatch batch) {
        Last last = producers.get(batch.producerId());
        return last != null
                && last.epoch() == batch.producerEpoch()
                && RecordBatch.addSequence(last.batch().lastSequence(), 1) == batch.baseSequence();
    }

    /** The producers as a snapshot stores them. */
    List<Map.Entry<Long, ProducerEntry>> entries() {
        List<Map.Entry<Long, ProducerEntry>> entries = new ArrayList<>(producers.size());
        producers.forEach((id, last) -> entries.add(Map.entry(
                id, new ProducerEntry(last.epoch(), -1, LAST_SEEN, List.of(last.batch()), ProducerEntry.End.NONE))));
        return entries;
    }
}

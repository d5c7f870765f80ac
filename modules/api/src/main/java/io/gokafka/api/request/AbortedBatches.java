package io.gokafka.api.request;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Identifies the batches of aborted transactions, which a consumer must skip under {@link Isolation#READ_COMMITTED}.
 *
 * <p>Use one instance per fetch response, and pass it the batches in order. Not thread-safe.
 */
public final class AbortedBatches {
    /** Sorted by first offset. */
    private final List<AbortedTransaction> aborted;

    /** The index of the first aborted transaction that no batch has reached yet. */
    private int next;

    /** Producers with an aborted transaction in progress at the current position. */
    private final Set<Long> producers = new HashSet<>();

    /** Creates a filter from the aborted transactions that came with the batches. */
    public AbortedBatches(List<AbortedTransaction> aborted) {
        this.aborted = aborted.size() < 2
                ? aborted
                : aborted.stream()
                        .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                        .toList();
    }

    /**
     * Whether to skip this batch, which must be the next one. False for control batches.
     *
     * @throws io.gokafka.api.record.InvalidBatchException if it is a malformed control batch
     */
    public boolean contains(RecordBatch batch) {
        if (next == aborted.size() && producers.isEmpty()) {
            return false;
        }
        while (next < aborted.size() && aborted.get(next).firstOffset() < batch.nextOffset()) {
            producers.add(aborted.get(next++).producerId());
        }
        if (batch.isControl()) {
            TransactionMarker.of(batch).ifPresent(marker -> producers.remove(marker.producerId()));
            return false;
        }
        return batch.isTransactional() && producers.contains(batch.producerId());
    }
}

package io.gokafka.common.storage;

import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryFilter;
import java.util.Optional;

/**
 * Applies a filter to consecutive entries, and emits the remaining batches with holes between them, using as few holes as the terms allow.
 * For storage engines that compact; see {@link io.gokafka.api.storage.PartitionLog#rewrite}.
 *
 * <p>Not thread-safe.
 *
 * @param <E> the exception that writing may throw
 */
public final class EntrySieve<E extends Exception> {
    /** Receives what remains, in order. */
    public interface Sink<E extends Exception> {
        /** Receives a retained batch, or a hole with its base offset and term. Its bytes are valid during the call. */
        void put(RecordBatch batch) throws E;
    }

    private final EntryFilter filter;
    private final Sink<E> sink;
    /** The entries removed since the last one that was kept. */
    private long heldEntries;

    private long heldOffsets;
    private long heldBase;
    private long heldTerm;

    /** Creates a sieve that can start at any entry. */
    public EntrySieve(EntryFilter filter, Sink<E> sink) {
        this.filter = filter;
        this.sink = sink;
    }

    /**
     * Processes the next entry.
     *
     * @return whether any of it was removed
     * @throws IllegalArgumentException if the filter returns a batch that is not a valid remainder of the entry
     */
    public boolean take(RecordBatch batch) throws E {
        if (batch.isHole()) {
            leaveOut(batch);
            return false;
        }
        Optional<RecordBatch> left = batch.takesOffsets() ? filter.keep(batch) : Optional.of(batch);
        if (left.isEmpty()) {
            leaveOut(batch);
            return true;
        }
        RecordBatch kept = checked(batch, left.get());
        finish();
        sink.put(kept);
        return kept != batch;
    }

    /** Emits whatever is still pending. Call this after the last entry. */
    public void finish() throws E {
        if (heldEntries > 0) {
            RecordBatch hole = Hole.of(heldEntries, heldBase, heldOffsets, heldTerm);
            heldEntries = 0;
            heldOffsets = 0;
            sink.put(hole);
        }
    }

    private void leaveOut(RecordBatch batch) throws E {
        int entries = batch.entries();
        long offsets = batch.lastOffsetDelta() + 1L;
        if (heldTerm != batch.leaderEpoch() || heldEntries + entries > Hole.MAX || heldOffsets + offsets > Hole.MAX) {
            finish();
        }
        heldBase = heldEntries == 0 ? batch.baseOffset() : heldBase;
        heldTerm = batch.leaderEpoch();
        heldEntries += entries;
        heldOffsets += offsets;
    }

    /** A filter that moved an offset would break everything that relies on offsets. */
    private static RecordBatch checked(RecordBatch batch, RecordBatch left) {
        if (left.baseOffset() != batch.baseOffset()
                || left.lastOffset() != batch.lastOffset()
                || left.leaderEpoch() != batch.leaderEpoch()
                || left.isHole()) {
            throw new IllegalArgumentException(left + " is not a valid remainder of " + batch);
        }
        return left;
    }
}

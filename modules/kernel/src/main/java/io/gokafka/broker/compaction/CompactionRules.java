package io.gokafka.broker.compaction;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryFilter;
import io.gokafka.common.topic.KeyStamp;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what is kept when a log is compacted up to a mark. Below the mark:
 * <ul>
 *   <li>records of aborted transactions are removed;
 *   <li>the latest record of each key is kept, unless it is a tombstone below the mark's offset for tombstones;
 *   <li>a record without a key is removed, since nothing could ever replace it;
 *   <li>an empty batch is kept if it is its producer's last, and is not below the mark's offset for producers;
 *   <li>an empty batch is kept if its idempotency key had not expired at the mark's time, so that a lagging replica learns the key;
 *   <li>a transaction marker is kept as long as any of its records is, or the mark requires it;
 *   <li>other control batches, and batches whose records cannot be read, are kept unchanged.
 * </ul>
 *
 * <p>The filter must see the whole log from the start, because whether a marker is kept depends on what was kept before it.
 *
 * <p>Threading: not thread-safe.
 */
final class CompactionRules implements EntryFilter {
    private final CompactionMark mark;
    private final LatestOffsets latest;
    private final LastBatches producers;
    private final AbortedTransactions aborted;

    /** Producers whose current transaction has surviving records, and whose marker has not been seen yet. */
    private final Set<Long> unfinished = new HashSet<>();

    /**
     * Creates the rules for a log.
     *
     * @param latest the latest record below the mark for each key that may occur more than once
     * @param producers each producer's last batch below the mark
     * @param aborted the aborted transactions that may still have records below the mark
     */
    CompactionRules(CompactionMark mark, LatestOffsets latest, LastBatches producers, AbortedTransactions aborted) {
        this.mark = mark;
        this.latest = latest;
        this.producers = producers;
        this.aborted = aborted;
    }

    /** Returns an action that rewinds the rules to this position in the log, so that the following batches can be filtered again. */
    Runnable savepoint() {
        Set<Long> saved = Set.copyOf(unfinished);
        return () -> {
            unfinished.clear();
            unfinished.addAll(saved);
        };
    }

    @Override
    public Optional<RecordBatch> keep(RecordBatch batch) {
        if (!batch.isTransactional()) {
            return batch.isControl() ? Optional.of(batch) : keepRecords(batch);
        }
        if (batch.isControl()) {
            boolean hasRecords = unfinished.remove(batch.producerId());
            return hasRecords || staysAlone(batch) ? Optional.of(batch) : Optional.empty();
        }
        Optional<RecordBatch> left = keepRecords(batch);
        if (left.isPresent() && left.get().recordCount() > 0) {
            unfinished.add(batch.producerId());
        }
        return left;
    }

    private Optional<RecordBatch> keepRecords(RecordBatch batch) {
        if (batch.nextOffset() > mark.upTo()) {
            return Optional.of(batch);
        }
        RecordBatch left = batch.recordCount() == 0 ? batch : filtered(batch);
        return left.recordCount() > 0 || producers.has(batch) || hasRecentKey(batch)
                ? Optional.of(left)
                : Optional.empty();
    }

    private boolean hasRecentKey(RecordBatch batch) {
        return KeyStamp.isOn(batch) && batch.baseTimestamp() >= mark.time() - KeyStamp.KEPT.toMillis();
    }

    private RecordBatch filtered(RecordBatch batch) {
        if (aborted.has(batch)) {
            return FilteredBatch.none(batch);
        }
        try {
            return KeyedRecords.filtered(batch, this::stays);
        } catch (InvalidBatchException unreadable) {
            return batch;
        }
    }

    private boolean stays(RawRecord record) {
        ByteBuffer key = record.key();
        return key != null
                && latest.isLatest(key, record.offset())
                && !(record.isTombstone() && record.offset() < mark.tombstonesBelow());
    }

    /** Whether to keep a marker whose transaction has no records left. */
    private boolean staysAlone(RecordBatch marker) {
        return marker.baseOffset() >= mark.tombstonesBelow()
                || producers.has(marker)
                || (marker.baseOffset() >= mark.producersFrom() && isAbort(marker));
    }

    private static boolean isAbort(RecordBatch marker) {
        return ControlBatch.of(marker).type() == ControlBatch.Type.ABORT;
    }
}

package io.gokafka.broker.compaction;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryFilter;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What stays of a log that is compacted to a mark. Of the records below the mark:
 *
 * <ul>
 *   <li>those of aborted transactions go;
 *   <li>the latest of each key stays, unless it is a tombstone below the offset that the mark names for them;
 *   <li>a record without a key goes, for nobody could ever replace it;
 *   <li>a batch without records stays when it is the last one of its producer and not below the offset that the mark names for them;
 *   <li>the marker of a transaction stays as long as one of its records does, and as the mark says;
 *   <li>other control batches, and those whose records cannot be read, stay as they are.
 * </ul>
 *
 * <p>It is asked about the whole log, from its start on: a marker goes by what has stayed before it.
 *
 * <p>Threading: for one thread.
 */
final class CompactionRules implements EntryFilter {
    private final CompactionMark mark;
    private final LatestOffsets latest;
    private final LastBatches producers;
    private final AbortedTransactions aborted;

    /** The producers whose transaction has left records, and whose marker is still to come. */
    private final Set<Long> unfinished = new HashSet<>();

    /**
     * The rules for a log.
     *
     * @param latest of the records below the mark, the latest of each key that more than one may have
     * @param producers of the batches below the mark, the last of each producer
     * @param aborted the aborted transactions that may still have records below the mark
     */
    CompactionRules(CompactionMark mark, LatestOffsets latest, LastBatches producers, AbortedTransactions aborted) {
        this.mark = mark;
        this.latest = latest;
        this.producers = producers;
        this.aborted = aborted;
    }

    /** Returns an action that takes the rules back to this place in the log, so that the rules can be asked about the next batches again. */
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
        return left.recordCount() > 0 || producers.has(batch) ? Optional.of(left) : Optional.empty();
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

    /** Of a marker whose transaction has no records any more. */
    private boolean staysAlone(RecordBatch marker) {
        return marker.baseOffset() >= mark.tombstonesBelow()
                || producers.has(marker)
                || (marker.baseOffset() >= mark.producersFrom() && isAbort(marker));
    }

    private static boolean isAbort(RecordBatch marker) {
        return ControlBatch.of(marker).type() == ControlBatch.Type.ABORT;
    }
}

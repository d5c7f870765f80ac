package io.gokafka.broker.partition;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.LogStart;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.compaction.CompactionHistory;
import io.gokafka.broker.tier.TierList;
import java.util.Optional;

/**
 * The positions in a log that a control batch moves only once the batch is committed: the log start offset, the compaction mark, the tiered objects
 * and the last stable offset. An uncommitted batch may be truncated, and these positions must never move back.
 *
 * <p>Threading: the methods that only return a position are for any thread, the others for one thread at a time.
 */
final class CommittedPositions {
    private final CommittedMark<Long> logStart = new CommittedMark<>(0L, Math::max);
    private final CommittedMark<CompactionMark> compaction =
            new CommittedMark<>(CompactionHistory.NONE.mark(), (earlier, next) -> next.after(earlier));
    private final CommittedMark<TierList> tier = new CommittedMark<>(TierList.NONE, TierList::later);
    private final CommittedMark<Long> localStartIndex = new CommittedMark<>(0L, Math::max);
    private final StableOffset stable = new StableOffset();
    private final CopyPositions copy = new CopyPositions();

    /** Whether the log is a copy, and whether its promotion is committed. */
    CopyPositions copy() {
        return copy;
    }

    /** The log start offset, by the committed entries. */
    long logStart() {
        return logStart.get();
    }

    /** The objects in tiered storage, by the committed entries. Changes after {@link #logStart} and {@link #localStartIndex}. */
    TierList tier() {
        return tier.get();
    }

    /** A snapshot at this index or later has the local start offset of {@link #tier}. */
    long localStartIndex() {
        return localStartIndex.get();
    }

    /** A batch has changed the list of tiered objects. Returns whether more records may leave the disk. */
    boolean tierChanged(long index, TierList before, TierList after) {
        logStart.appended(index, after.start());
        tier.appended(index, after);
        boolean movesLocalStart = after.localStart() > before.localStart();
        if (movesLocalStart) {
            localStartIndex.appended(index, index);
        }
        return movesLocalStart || after.start() > before.start();
    }

    /** Up to where the log is to be compacted, by the committed entries. */
    CompactionMark compactionMark() {
        return compaction.get();
    }

    /** See {@link StableOffset#within}. */
    long stableOffset(long highWatermark) {
        return stable.within(highWatermark);
    }

    /** Whether a transaction has no committed marker yet. */
    boolean hasOpenTransaction() {
        return stable.isHeldBack();
    }

    /**
     * A transaction marker was appended. The transaction counts as open until the marker is committed.
     *
     * @param transactions without the marker
     */
    void markerAppended(long index, RecordBatch marker, TransactionTable transactions) {
        transactions.open(marker.producerId()).ifPresent(open -> stable.ending(index, open.firstOffset()));
    }

    /** A batch that takes no offsets was appended. Returns whether the batch moves the log start offset or the compaction mark. */
    boolean controlAppended(long index, RecordBatch batch) {
        Optional<LogStart> start = LogStart.of(batch);
        start.ifPresent(moved -> logStart.appended(index, moved.offset()));
        Optional<CompactionMark> mark = CompactionMark.of(batch);
        mark.ifPresent(moved -> compaction.appended(index, moved));
        return start.isPresent() || mark.isPresent();
    }

    /** Sets the last stable offset by the open transactions. The table must have all entries of the log, else the offset is too high. */
    void updateStableOffset(TransactionTable transactions) {
        stable.update(transactions.firstOpenOffset());
    }

    /**
     * Entries up to the index are committed.
     *
     * @param transactions forgets the aborted transactions before the local start offset, after that has moved: see {@link PartitionReader#aborted}
     */
    void committed(long index, TransactionTable transactions) {
        logStart.committed(index);
        localStartIndex.committed(index);
        tier.committed(index);
        transactions.startsAt(Math.max(logStart.get(), tier.get().localStart()));
        compaction.committed(index);
        copy.committed(index);
        if (stable.committed(index)) {
            updateStableOffset(transactions);
        }
    }

    /** The uncommitted batches may be gone. Those that are still in the log have to be reported again. */
    void forgetUncommitted() {
        logStart.forgetPending();
        localStartIndex.forgetPending();
        tier.forgetPending();
        compaction.forgetPending();
        stable.forgetPending();
        copy.forgetUncommitted();
    }

    /** Takes the positions of a snapshot, which holds committed entries only. */
    void restored(PartitionState snapshot) {
        logStart.restored(snapshot.logStart());
        tier.restored(snapshot.tier());
        compaction.restored(snapshot.compaction().mark());
        CopyHistory history = snapshot.copy();
        if (history != null) {
            copy.restored(history);
        }
    }
}

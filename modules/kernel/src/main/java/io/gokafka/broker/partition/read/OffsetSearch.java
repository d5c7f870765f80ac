package io.gokafka.broker.partition.read;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.TermStart;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.storage.EntryVerifier;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Finds committed offsets in the local log by timestamp or by term. Each search stops at its {@code limit}.
 *
 * <p>A batch is unreadable if it is corrupt, decompresses to too many bytes or uses an unavailable codec. A search by timestamp then falls
 * back to the batch header, and flags the result if it may be inexact.
 *
 * <p>Threading: safe for use by several threads.
 */
final class OffsetSearch {
    private static final long NONE = -1;

    private final Replica replica;
    private final LongSupplier logStart;

    OffsetSearch(Replica replica, LongSupplier logStart) {
        this.replica = replica;
        this.logStart = logStart;
    }

    /** The first offset of the stored log that clients can read. */
    ListOffsets.Result earliest() {
        return withTermAt(logStart.getAsLong(), NONE);
    }

    /** As in Kafka: a term without records ends where the next term begins, and a future term has no known end. */
    static EndOfTerm.Result endOfTerm(long term, List<TierList.Term> terms, long start, long limit) {
        TierList.Term floor = null;
        for (TierList.Term each : terms) {
            if (each.term() > term) {
                long end = Math.max(start, Math.min(limit, each.offset()));
                return term < 0 ? none() : new EndOfTerm.Result(floor == null ? term : floor.term(), end);
            }
            floor = each;
        }
        return floor != null && floor.term() == term ? new EndOfTerm.Result(term, limit) : none();
    }

    /**
     * A restore starts the terms over, so a term outside of the log's range comes from the replaced topic, whose records match these up to the end
     * of the backup. If the end were undefined, the consumer would apply {@code auto.offset.reset} and skip new records.
     */
    static Optional<EndOfTerm.Result> endOfForeignTerm(long term, List<TierList.Term> terms, long restoredEnd) {
        if (term < 0
                || terms.isEmpty()
                || (terms.getFirst().term() <= term && term <= terms.getLast().term())) {
            return Optional.empty();
        }
        return terms.reversed().stream()
                .filter(each -> each.offset() <= restoredEnd)
                .findFirst()
                .map(each -> new EndOfTerm.Result(each.term(), restoredEnd));
    }

    private static EndOfTerm.Result none() {
        return new EndOfTerm.Result(NONE, NONE);
    }

    ListOffsets.Result latest(long limit) {
        return new ListOffsets.Result(limit, NONE, replica.role().term());
    }

    /** The result for an offset, with the current term if the offset has no record yet. */
    ListOffsets.Result withTermAt(long offset, long timestamp) {
        LogBounds bounds = replica.log().bounds();
        long term = replica.role().term();
        if (offset >= bounds.startOffset() && offset < bounds.endOffset()) {
            // The terms are in memory, whereas looking up the entry could cost a disk read.
            for (TermStart start : replica.log().terms()) {
                term = start.offset() <= offset ? start.term() : term;
            }
        }
        return new ListOffsets.Result(offset, timestamp, term);
    }

    ListOffsets.Result atTime(long timestamp, long limit) {
        PartitionLog log = replica.log();
        Optional<EntryPosition> entry = log.entryAtTime(timestamp);
        while (entry.isPresent() && entry.get().nextOffset() <= limit) {
            Optional<ListOffsets.Result> found = inEntry(entry.get(), timestamp);
            if (found.isPresent()) {
                return found.get();
            }
            entry = log.entryAtIndex(entry.get().nextIndex());
        }
        return new ListOffsets.Result(limit, NONE);
    }

    /**
     * Finds the highest committed timestamp by binary search over timestamps, with at most one lookup per bit. This works because the
     * position of the first entry that reaches a timestamp is monotonic in that timestamp.
     */
    ListOffsets.Result maxTimestamp(long limit) {
        if (!isReached(0, limit)) {
            return new ListOffsets.Result(limit, NONE);
        }
        long reached = 0;
        long beyond = Long.MAX_VALUE;
        while (beyond - reached > 1) {
            long middle = reached + (beyond - reached) / 2;
            if (isReached(middle, limit)) {
                reached = middle;
            } else {
                beyond = middle;
            }
        }
        ListOffsets.Result found = atTime(reached, limit);
        return found.timestamp() == NONE ? highestOf(limit) : found; // it may have been deleted a moment ago
    }

    private boolean isReached(long timestamp, long limit) {
        return replica.log()
                .entryAtTime(timestamp)
                .filter(e -> e.nextOffset() <= limit)
                .isPresent();
    }

    /** Finds the highest timestamp by scanning all entries from the log start offset on. */
    private ListOffsets.Result highestOf(long limit) {
        PartitionLog log = replica.log();
        ListOffsets.Result highest = new ListOffsets.Result(limit, NONE);
        Optional<EntryPosition> entry = log.entryAtOffset(logStart.getAsLong());
        while (entry.isPresent() && entry.get().nextOffset() <= limit) {
            EntryPosition here = entry.get();
            if (here.baseOffset() >= logStart.getAsLong() && here.maxTimestamp() > highest.timestamp()) {
                highest = inEntry(here, here.maxTimestamp()).orElse(highest); // a transaction's marker has no record
            }
            entry = log.entryAtIndex(here.nextIndex());
        }
        return highest;
    }

    /** The entry's first record that is not deleted, and whose timestamp is at least {@code timestamp}. */
    private Optional<ListOffsets.Result> inEntry(EntryPosition entry, long timestamp) {
        if (!entry.hasRecords() || entry.maxTimestamp() < timestamp || entry.nextOffset() <= logStart.getAsLong()) {
            return Optional.empty();
        }
        return Decompression.readEntry(entry, () -> readAndSearch(entry, timestamp));
    }

    private Optional<ListOffsets.Result> readAndSearch(EntryPosition entry, long timestamp) {
        RecordBatch batch =
                RecordBatch.at(EntryVerifier.read(replica.log(), entry.index(), entry.index(), entry.sizeInBytes())
                        .bytes());
        return batch.isControl() ? Optional.empty() : inBatch(batch, timestamp, logStart.getAsLong());
    }

    /** The first record at or after {@code start} with at least this timestamp. The batch's maximum timestamp must not be lower. */
    static Optional<ListOffsets.Result> inBatch(RecordBatch batch, long timestamp, long start) {
        if (batch.isLogAppendTime()) {
            return Optional.of(result(Math.max(start, batch.baseOffset()), batch.maxTimestamp(), batch));
        }
        try {
            return Decompression.withRecords(batch, records -> firstOf(records, batch, timestamp, start));
        } catch (InvalidBatchException e) {
            return Optional.of(unread(batch, timestamp, start));
        }
    }

    private static Optional<ListOffsets.Result> firstOf(
            RawRecords records, RecordBatch batch, long timestamp, long start) {
        for (RawRecord record : records) {
            if (record.timestamp() >= timestamp && record.offset() >= start) {
                return Optional.of(result(record.offset(), record.timestamp(), batch));
            }
        }
        return Optional.empty();
    }

    /**
     * Estimates the result from an unreadable batch's header. Exact for the first record; assumes that the last has the maximum timestamp.
     */
    private static ListOffsets.Result unread(RecordBatch batch, long timestamp, long start) {
        boolean first = timestamp <= batch.baseTimestamp() && start <= batch.baseOffset();
        boolean last = timestamp > batch.baseTimestamp() && timestamp == batch.maxTimestamp();
        return new ListOffsets.Result(
                last ? batch.lastOffset() : Math.max(start, batch.baseOffset()),
                last ? batch.maxTimestamp() : batch.baseTimestamp(),
                batch.leaderEpoch(),
                first,
                List.of());
    }

    private static ListOffsets.Result result(long offset, long timestamp, RecordBatch batch) {
        return new ListOffsets.Result(offset, timestamp, batch.leaderEpoch());
    }
}

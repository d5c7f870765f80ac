package io.gokafka.broker.partition.read;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.EntryVerifier;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Finds the next record in a log with gaps from compaction. Some clients advance only past a record, and would fetch the same offset
 * forever if a response had no record.
 *
 * <p>Threading: safe for use by several threads, without a lock. A call makes a bounded number of small reads; the next call continues from
 * there.
 */
final class NextRecord {
    private static final int MAX_READS = 1000;

    /** Enough for more than a hundred empty batches. */
    private static final int READ_BYTES = 8 << 10;

    /** A range of offsets without records. The range stays empty, because a removed record never comes back. */
    private record Gap(long from, long to) {
        boolean has(long offset) {
            return from <= offset && offset < to;
        }
    }

    private final PartitionLog log;
    private final LongSupplier compactedTo;
    private volatile Gap last = new Gap(0, 0);

    /** @param compactedTo the offset up to which the log may have been compacted */
    NextRecord(PartitionLog log, LongSupplier compactedTo) {
        this.log = log;
        this.compactedTo = compactedTo;
    }

    /** Returns {@code offset} if its batch has a record from there on; otherwise the start of the next batch with records, or the limit. */
    long from(long offset, long limit) {
        long to = Math.min(limit, compactedTo.getAsLong());
        if (offset >= to) {
            return offset;
        }
        Gap known = last;
        Gap gap = known.has(offset) ? known : new Gap(offset, offset);
        long next = search(gap.to(), limit);
        if (next > offset) {
            last = new Gap(gap.from(), next);
        }
        return Math.min(next, limit);
    }

    private long search(long offset, long limit) {
        long at = offset;
        for (int i = 0; i < MAX_READS && at < limit; i++) {
            Optional<EntryPosition> entry = log.entryAtOffset(at);
            if (entry.isEmpty() || entry.get().nextOffset() > limit || hasRecord(entry.get(), at)) {
                return at;
            }
            at = entry.get().hasRecords()
                    ? entry.get().nextOffset()
                    : afterEmptyBatches(entry.get().index(), at, limit);
        }
        return at;
    }

    /** Compaction may have removed a batch's last records, so a client may fetch an offset inside the batch that no record follows. */
    private boolean hasRecord(EntryPosition entry, long from) {
        if (!entry.hasRecords() || from <= entry.baseOffset()) {
            return entry.hasRecords();
        }
        return Decompression.readEntry(entry, () -> readAndSearch(entry, from));
    }

    private boolean readAndSearch(EntryPosition entry, long from) {
        for (RecordBatch batch : EntryVerifier.read(log, entry.index(), entry.index(), entry.sizeInBytes())
                .batches()) {
            return hasRecord(batch, from);
        }
        return true; // dropped meanwhile: the read will report that
    }

    /** Whether a batch has a record at an offset or later. */
    static boolean hasRecord(RecordBatch batch, long from) {
        if (batch.recordCount() > batch.lastOffsetDelta()) {
            return true; // compaction has removed no record
        }
        try {
            return Decompression.withRecords(batch, records -> {
                long last = -1;
                for (RawRecord record : records) {
                    last = record.offset();
                }
                return last >= from;
            });
        } catch (InvalidBatchException e) {
            return true; // the batch's reader will report the damage
        }
    }

    private long afterEmptyBatches(long index, long offset, long limit) {
        long next = offset;
        for (RecordBatch batch :
                EntryVerifier.read(log, index, Long.MAX_VALUE, READ_BYTES).batches()) {
            if (batch.nextOffset() > limit || (batch.takesOffsets() && batch.recordCount() > 0)) {
                return next;
            }
            next = Math.max(next, batch.nextOffset());
        }
        return next;
    }
}

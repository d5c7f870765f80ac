package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares a mirror partition's batches with the source's. The two sides compact independently, so a record may be missing on a side that
 * compacts, but every record that both have must be equal. Not thread-safe.
 */
final class BatchComparison {
    /** The bytes before the magic hold the base offset, length and leader epoch. Only the epoch differs in a mirror. */
    private static final int MAGIC = 16;

    private final boolean sourceCompacts;
    private final LongSupplier compactedHere;
    private long batches;
    private long bytes;
    private long compactedRecords;
    private Optional<String> difference = Optional.empty();

    /** @param compactedHere the offset below which the mirror's own compaction may have removed records */
    BatchComparison(boolean sourceCompacts, LongSupplier compactedHere) {
        this.sourceCompacts = sourceCompacts;
        this.compactedHere = compactedHere;
    }

    /**
     * Compares the batches of both sides over the same offsets. Each side must be in order.
     *
     * @param from records below this offset were deleted or already compared
     */
    void compare(Iterator<RecordBatch> here, Iterator<RecordBatch> there, long from) {
        RecordBatch ours = nextWithRecords(here);
        RecordBatch theirs = nextWithRecords(there);
        while (difference.isEmpty() && (ours != null || theirs != null)) {
            int order = Long.compare(baseOf(ours), baseOf(theirs));
            compare(order <= 0 ? ours : null, order >= 0 ? theirs : null, from);
            ours = order <= 0 ? nextWithRecords(here) : ours;
            theirs = order >= 0 ? nextWithRecords(there) : theirs;
        }
    }

    private void compare(@Nullable RecordBatch ours, @Nullable RecordBatch theirs, long from) {
        if (ours == null || theirs == null) {
            compareRecords(ours, theirs, from);
            return;
        }
        if (!ours.buffer().position(MAGIC).equals(theirs.buffer().position(MAGIC))) {
            compareRecords(ours, theirs, from);
            boolean mayBeRewritten = sourceCompacts || ours.baseOffset() < compactedHere.getAsLong();
            if (!mayBeRewritten || !haveSameOrigin(ours, theirs)) {
                differ("the batch at offset " + ours.baseOffset() + " has checksum "
                        + Integer.toUnsignedString(ours.crc()) + " on this cluster and "
                        + Integer.toUnsignedString(theirs.crc())
                        + " at the source");
            }
        }
        if (difference.isEmpty()) {
            batches++;
            bytes += ours.sizeInBytes();
        }
    }

    /** Compaction changes none of these fields. */
    private static boolean haveSameOrigin(RecordBatch ours, RecordBatch theirs) {
        return ours.lastOffset() == theirs.lastOffset()
                && ours.producerId() == theirs.producerId()
                && ours.producerEpoch() == theirs.producerEpoch()
                && ours.isTransactional() == theirs.isTransactional()
                && ours.isControl() == theirs.isControl();
    }

    private void compareRecords(@Nullable RecordBatch ourBatch, @Nullable RecordBatch theirBatch, long from) {
        try {
            Iterator<RawRecord> here = recordsOf(ourBatch);
            Iterator<RawRecord> there = recordsOf(theirBatch);
            Record ours = next(here, from);
            Record theirs = next(there, from);
            while (difference.isEmpty() && (ours != null || theirs != null)) {
                long offset = Math.min(offsetOf(ours), offsetOf(theirs));
                boolean isHere = offsetOf(ours) == offset;
                boolean isThere = offsetOf(theirs) == offset;
                compareRecord(offset, isHere ? ours : null, isThere ? theirs : null);
                ours = isHere ? next(here, from) : ours;
                theirs = isThere ? next(there, from) : theirs;
            }
        } catch (InvalidBatchException e) {
            differ("the batch at offset " + Math.min(baseOf(ourBatch), baseOf(theirBatch))
                    + " differs between the clusters, and its records cannot be read: " + e.getMessage());
        }
    }

    private void compareRecord(long offset, @Nullable Record ours, @Nullable Record theirs) {
        if (ours != null && theirs != null) {
            if (!ours.equals(theirs)) {
                differ("the record at offset " + offset + " differs from the source");
            }
        } else if (ours == null ? offset < compactedHere.getAsLong() : sourceCompacts) {
            compactedRecords++;
        } else {
            differ("the record at offset " + offset + " is missing "
                    + (ours == null ? "on this cluster" : "at the source"));
        }
    }

    /** Records a difference, unless one was already found. */
    void differ(String how) {
        difference = difference.or(() -> Optional.of(how));
    }

    boolean hasDifference() {
        return difference.isPresent();
    }

    MirrorComparison result(long nextOffset, boolean isAtEnd) {
        return new MirrorComparison(
                nextOffset, isAtEnd || hasDifference(), batches, bytes, compactedRecords, difference);
    }

    private static @Nullable RecordBatch nextWithRecords(Iterator<RecordBatch> batches) {
        while (batches.hasNext()) {
            RecordBatch batch = batches.next();
            if (batch.recordCount() > 0) {
                return batch;
            }
        }
        return null;
    }

    private static Iterator<RawRecord> recordsOf(@Nullable RecordBatch batch) {
        return batch == null
                ? Collections.emptyIterator()
                : RawRecords.of(batch).iterator();
    }

    private static @Nullable Record next(Iterator<RawRecord> records, long from) {
        while (records.hasNext()) {
            RawRecord record = records.next();
            if (record.offset() >= from) {
                return record.decode();
            }
        }
        return null;
    }

    private static long baseOf(@Nullable RecordBatch batch) {
        return batch == null ? Long.MAX_VALUE : batch.baseOffset();
    }

    private static long offsetOf(@Nullable Record record) {
        return record == null ? Long.MAX_VALUE : record.offset();
    }
}

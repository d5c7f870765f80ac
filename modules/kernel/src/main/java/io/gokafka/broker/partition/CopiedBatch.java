package io.gokafka.broker.partition;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import java.util.Optional;

/**
 * A batch of another cluster that this broker can store unchanged. The rules for producers do not apply: the source has accepted the batch, and
 * its compaction may have removed records from it.
 */
public final class CopiedBatch {
    /** The largest batch that replicas can pass on, in bytes. */
    public static final int MAX_BYTES = 32 << 20;

    private final RecordBatch batch;

    private CopiedBatch(RecordBatch batch) {
        this.batch = batch;
    }

    /**
     * Checks a batch, which has its offsets at the source.
     *
     * @return empty when the batch has no records. A copy has a hole in its place
     * @throws InvalidBatchException when the batch is damaged, too large, or of a kind that a partition's log must not have
     */
    public static Optional<CopiedBatch> check(RecordBatch batch) {
        if (batch.sizeInBytes() > MAX_BYTES) {
            throw new InvalidBatchException(
                    "the batch has " + batch.sizeInBytes() + " bytes, and at most " + MAX_BYTES + " can be stored");
        }
        if (!batch.takesOffsets() || batch.baseOffset() < 0 || batch.nextOffset() < 0) {
            throw new InvalidBatchException("the offsets of the batch are impossible");
        }
        batch.verify();
        if (batch.recordCount() == 0) {
            return Optional.empty();
        }
        if (batch.isTransactional() && batch.producerId() < 0) {
            throw new InvalidBatchException("the batch belongs to a transaction, and has no producer id");
        }
        if (batch.isControl() && !isMarker(batch)) {
            throw new InvalidBatchException("the batch is a control batch, but no marker of a transaction");
        }
        return Optional.of(new CopiedBatch(batch));
    }

    private static boolean isMarker(RecordBatch batch) {
        return batch.isTransactional()
                && batch.lastOffsetDelta() == 0
                && batch.compression() == Compression.NONE
                && ControlBatch.of(batch).type().takesOffset()
                && TransactionMarker.of(batch).isPresent();
    }

    RecordBatch batch() {
        return batch;
    }

    /** The batch's size in bytes. */
    public int sizeInBytes() {
        return batch.sizeInBytes();
    }
}

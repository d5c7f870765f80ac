package io.gokafka.cli.command.storage;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.SalvageListener;
import java.util.OptionalLong;

/**
 * Selects the batches to dump. A salvage restarts at the beginning of the log, so this skips the batches that were already printed before
 * the corruption. Not thread-safe.
 */
final class DumpedBatches implements SalvageListener {
    private final BatchSink sink;
    private long fromIndex;
    private final long fromOffset;
    private long left;
    private boolean isInGap;
    private boolean hasGap;

    /** @param fromOffset -1 for any offset */
    DumpedBatches(BatchSink sink, long fromIndex, long fromOffset, long max) {
        this.sink = sink;
        this.fromIndex = fromIndex;
        this.fromOffset = fromOffset;
        this.left = max;
    }

    @Override
    public boolean entry(OptionalLong index, RecordBatch batch) {
        isInGap = false;
        boolean isNew = index.isEmpty() || index.getAsLong() + batch.entries() > fromIndex;
        if (isNew && batch.nextOffset() > fromOffset) {
            sink.batch(index.orElse(-1), batch);
            left--;
            index.ifPresent(shown -> fromIndex = shown + (batch.crcMatches() ? batch.entries() : 1));
        }
        return left > 0;
    }

    @Override
    public void gap(String why) {
        if (!isInGap) {
            sink.problem(why);
        }
        isInGap = true;
        hasGap = true;
    }

    boolean hasGap() {
        return hasGap;
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.support.RollRule;
import java.nio.ByteBuffer;
import java.util.List;

/** The segment that a compaction writes. A crash or a {@link #close} before the log takes the segment leaves only dead bytes. For one thread. */
final class Draft implements AutoCloseable {
    private final OpenLog log;
    private ByteBuffer gathered = ByteBuffer.allocate(0);
    private Segment written;
    private Segment whole;

    Draft(OpenLog log, long firstIndex, long baseOffset) {
        this.log = log;
        this.written = Segment.empty(log.writer().newNumber(), firstIndex, baseOffset);
        this.whole = written;
        log.stored().beginDraft(written.number());
    }

    /** Copies the batch. */
    void put(RecordBatch batch) {
        if (gathered.position() + (long) batch.sizeInBytes() > Run.MAX_BYTES) {
            write();
        }
        if (gathered.remaining() < batch.sizeInBytes()) {
            int size = Math.max(
                    gathered.position() + batch.sizeInBytes(), Math.min(2 * gathered.capacity(), Run.MAX_BYTES));
            gathered = ByteBuffer.allocate(size).put(gathered.flip());
        }
        gathered.put(batch.buffer());
        whole = whole.with(batch);
    }

    Segment finish() {
        write();
        return whole;
    }

    private void write() {
        if (gathered.position() > 0) {
            List<RecordBatch> batches = Run.batchesIn(gathered.flip());
            log.writer()
                    .appendDraft(new Run(
                            log.image().number(),
                            written.number(),
                            written.nextIndex(),
                            written.highestTime(),
                            RollRule.NOT_YET,
                            batches));
            written = whole;
            gathered.clear();
        }
    }

    @Override
    public void close() {
        log.stored().endDraft();
    }
}

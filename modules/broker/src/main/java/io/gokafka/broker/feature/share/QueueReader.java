package io.gokafka.broker.feature.share;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.partition.PartitionReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads the batches that a fetch may acquire. For the one fetch that holds its queue's read lock. */
final class QueueReader {
    private static final int FIRST_GUESS = 256;

    /**
     * Batches from an offset on.
     *
     * @param bytes the bytes of each batch
     */
    record Read(List<SharePartition.Batch> batches, List<ByteBuffer> bytes) {}

    private final PartitionReader reader;

    /** Of the last read. A read of far more than the claim wants would be repeated by the next fetch. */
    private long bytesPerOffset = FIRST_GUESS;

    private long bytesPerBatch;

    QueueReader(PartitionReader reader) {
        this.reader = reader;
    }

    /**
     * Reads about so many offsets.
     *
     * @param mayExceed whether a first batch of more than {@code maxBytes} is returned
     */
    Read read(long from, long offsets, int maxBytes, boolean mayExceed, Isolation isolation) {
        int guess = (int) Math.min(maxBytes, offsets * bytesPerOffset + bytesPerBatch);
        ByteBuffer buffer;
        AbortedBatches aborted;
        try (LogSlice slice = reader.read(from, guess, isolation)) {
            if (slice.size() == 0 || (slice.size() > maxBytes && !mayExceed)) {
                return new Read(List.of(), List.of());
            }
            buffer = slice.toBuffer();
            aborted =
                    new AbortedBatches(isolation == Isolation.READ_COMMITTED ? reader.aborted(from, slice) : List.of());
        }
        List<SharePartition.Batch> batches = new ArrayList<>();
        List<ByteBuffer> bytes = new ArrayList<>();
        long records = 0;
        for (RecordBatch batch : RecordBatches.in(buffer)) {
            boolean isAborted = aborted.contains(batch); // must see the markers too
            if (batch.takesOffsets()) {
                boolean isDeliverable = !isAborted && !batch.isControl() && batch.recordCount() > 0;
                batches.add(new SharePartition.Batch(batch.baseOffset(), batch.lastOffset(), isDeliverable));
                bytes.add(batch.buffer());
                records += Math.max(1, batch.recordCount());
            }
        }
        if (records > 0) {
            bytesPerOffset = Math.ceilDiv(buffer.remaining(), records);
            bytesPerBatch = buffer.remaining() / batches.size();
        }
        return new Read(batches, bytes);
    }
}

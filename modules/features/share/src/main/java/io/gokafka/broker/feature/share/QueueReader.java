package io.gokafka.broker.feature.share;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.common.memory.MemoryBudget;
import java.util.ArrayList;
import java.util.List;

/** Reads the batches that a fetch may acquire. Only for the fetch that holds the queue's read lock. */
final class QueueReader {
    private static final int FIRST_GUESS = 256;

    /** A read is on the heap while its headers are inspected, and scattered retries need only a few of its batches. */
    private static final int MAX_READ_BYTES = 500_000;

    /**
     * The batches from an offset on.
     *
     * @param stored the open batches, which the caller must close
     * @param places the position of each batch
     */
    record Read(StoredBatches stored, List<SharePartition.Batch> batches, List<AcquiredBatches.Run> places) {}

    private final PartitionReader reader;
    private final MemoryBudget memory;

    /** Measured on the last read. Reading far more than the claim needs would be repeated by the next fetch. */
    private long bytesPerOffset = FIRST_GUESS;

    private long bytesPerBatch;

    QueueReader(PartitionReader reader, MemoryBudget memory) {
        this.memory = memory;
        this.reader = reader;
    }

    /**
     * Reads about this many offsets.
     *
     * @param mayExceed whether to return a first batch larger than {@code maxBytes}
     */
    Read read(long from, long offsets, int maxBytes, boolean mayExceed, Isolation isolation) {
        int guess = (int) Math.min(Math.min(maxBytes, MAX_READ_BYTES), offsets * bytesPerOffset + bytesPerBatch);
        StoredBatches stored = reader.find(from, guess, isolation);
        if (stored.size() == 0 || (stored.size() > maxBytes && !mayExceed)) {
            return new Read(stored, List.of(), List.of());
        }
        try (LoadedBatches loaded = stored.load(memory)) {
            return describe(stored, loaded);
        } catch (RuntimeException e) {
            stored.close();
            throw e;
        }
    }

    private Read describe(StoredBatches stored, LoadedBatches loaded) {
        AbortedBatches aborted = new AbortedBatches(stored.aborted());
        List<SharePartition.Batch> batches = new ArrayList<>();
        List<AcquiredBatches.Run> places = new ArrayList<>();
        AcquiredBatches.Source source = new AcquiredBatches.InStorage(stored);
        long records = 0;
        int position = 0;
        for (RecordBatch batch : loaded.batches()) {
            boolean isAborted = aborted.contains(batch); // must see the markers too
            if (batch.takesOffsets()) {
                boolean hasJobs = !isAborted && !batch.isControl();
                batches.add(new SharePartition.Batch(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        hasJobs && batch.recordCount() > 0,
                        hasJobs && batch.recordCount() == 0));
                places.add(new AcquiredBatches.Run(source, position, batch.sizeInBytes()));
                records += Math.max(1, batch.recordCount());
            }
            position += batch.sizeInBytes();
        }
        if (records > 0) {
            bytesPerOffset = Math.ceilDiv(stored.size(), records);
            bytesPerBatch = stored.size() / batches.size();
        }
        return new Read(stored, batches, places);
    }
}

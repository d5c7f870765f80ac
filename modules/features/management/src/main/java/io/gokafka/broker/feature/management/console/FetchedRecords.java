package io.gokafka.broker.feature.management.console;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Fetch;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.memory.Reservation;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of one fetch, forward or backward, decompressing each batch when it is reached. {@link #next} is CPU work.
 * Single-threaded.
 */
final class FetchedRecords implements AutoCloseable {
    /** A record is in memory in its batch, decoded, and as searchable text. */
    private static final int COPIES = 3;

    private static final int MAX_UNPACKED_BYTES = 32 << 20;

    private static final MemoryBudget READS = MemoryAccount.HEAP.pooled("console", MemoryAccount.HEAP.partOfHeap(16));
    private static final MemoryBudget UNPACKED =
            MemoryAccount.HEAP.pooled("console-decompression", MemoryAccount.HEAP.partOfHeap(8));

    /** A batch can only be read forward. This many of its records are buffered for going backward, and a later fetch gets the rest. */
    private static final int MAX_REVERSED = 20_000;

    private final Deque<RecordBatch> batches = new ArrayDeque<>();
    private final LoadedBatches loaded;
    private final Reservation unpacked;
    private final boolean isBackward;
    private final long before;
    private long lowest;
    private long reached;
    private boolean isTransactional;
    private Iterator<RawRecord> records = Collections.emptyIterator();

    /**
     * Wraps a fetch response. Waits for memory, so call it on a virtual thread.
     *
     * @param from the offset that was fetched
     * @param cursor the records from this offset on are wanted when going forward, and those before it when going backward
     */
    static FetchedRecords of(Fetch.PartitionResult read, long from, long cursor, boolean isBackward) {
        LoadedBatches loaded = load(read);
        try {
            return new FetchedRecords(read, loaded, from, cursor, isBackward);
        } catch (RuntimeException e) {
            loaded.close();
            throw e;
        }
    }

    /** Loads a response's batches within the console's budget. Waits for memory. */
    static LoadedBatches load(Fetch.PartitionResult read) {
        return LoadedBatches.of(
                read.records(), READS.reserve((long) COPIES * read.records().size()));
    }

    private FetchedRecords(
            Fetch.PartitionResult read, LoadedBatches loaded, long from, long cursor, boolean isBackward) {
        this.loaded = loaded;
        this.isBackward = isBackward;
        before = isBackward ? cursor : Long.MAX_VALUE;
        reached = from;
        long first = from;
        AbortedBatches aborted = new AbortedBatches(read.aborted());
        for (RecordBatch batch : loaded.batches()) {
            if (!aborted.contains(batch) && !batch.isControl() && batch.baseOffset() < before) {
                batches.add(batch);
            }
            if (batch.takesOffsets()) {
                first = Math.min(first, batch.baseOffset());
                reached = Math.max(reached, batch.nextOffset());
            }
        }
        lowest = isBackward ? Math.max(first, read.logStartOffset()) : cursor;
        boolean isCompressed = batches.stream().anyMatch(batch -> batch.compression() != Compression.NONE);
        unpacked = UNPACKED.reserve(isCompressed ? MAX_UNPACKED_BYTES : 0);
    }

    /** The offset after the last batch of the fetch. */
    long reached() {
        return reached;
    }

    /** The cursor's position after all records. */
    long cursorAtEnd() {
        return isBackward ? Math.min(lowest, before) : reached;
    }

    /** Whether the last record of {@link #next} belongs to a transaction. */
    boolean isTransactional() {
        return isTransactional;
    }

    /** Null after the last record. */
    @Nullable Record next() {
        while (true) {
            while (records.hasNext()) {
                RawRecord raw = records.next();
                if (raw.offset() >= lowest) {
                    return raw.decode();
                }
            }
            if (batches.isEmpty()) {
                return null;
            }
            RecordBatch batch = isBackward ? batches.removeLast() : batches.removeFirst();
            isTransactional = batch.isTransactional();
            records = isBackward
                    ? reversed(batch)
                    : RawRecords.of(batch, MAX_UNPACKED_BYTES).iterator();
        }
    }

    private Iterator<RawRecord> reversed(RecordBatch batch) {
        Deque<RawRecord> last = new ArrayDeque<>();
        for (RawRecord raw : RawRecords.of(batch, MAX_UNPACKED_BYTES)) {
            if (raw.offset() >= before) {
                break;
            }
            last.add(raw);
            if (last.size() > MAX_REVERSED) {
                lowest = Math.max(lowest, last.removeFirst().offset() + 1);
                batches.clear();
            }
        }
        return last.descendingIterator();
    }

    @Override
    public void close() {
        unpacked.close();
        loaded.close();
    }
}

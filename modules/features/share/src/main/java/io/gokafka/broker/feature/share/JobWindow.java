package io.gokafka.broker.feature.share;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Job;
import io.gokafka.broker.feature.share.SharePartition.Batch;
import io.gokafka.broker.partition.read.Decompression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The next records from an offset on, unpacked for a worker without a session, up to a count and a size. Single-threaded. */
final class JobWindow {
    /** The heap size of a decoded record or header, apart from its bytes. */
    private static final int OBJECT_BYTES = 100;

    private static final int MAX_READ_BYTES = 256 << 10;

    private final long from;
    private final long maxRecords;
    private final long maxBytes;
    private final boolean mayExceed;
    private final List<Batch> batches = new ArrayList<>();
    private final List<Record> records = new ArrayList<>();
    private long bytes;
    private boolean isFull;

    /** {@code mayExceed} says whether to accept a first record larger than {@code maxBytes}. */
    JobWindow(long from, long maxRecords, long maxBytes, boolean mayExceed) {
        this.from = from;
        this.maxRecords = maxRecords;
        this.maxBytes = maxBytes;
        this.mayExceed = mayExceed;
    }

    long from() {
        return from;
    }

    /** A guess. A read returns at least one batch. */
    int bytesToRead() {
        return Math.clamp((maxRecords - 1) << 10, 1, MAX_READ_BYTES);
    }

    /** The offsets in the form that {@link SharePartition#acquire} needs, with each record as a batch of its own. */
    List<Batch> batches() {
        return batches;
    }

    /** Omits the records that cannot be decoded. */
    List<Record> records() {
        return records;
    }

    long bytes() {
        return bytes;
    }

    boolean isFull() {
        return isFull;
    }

    /** Adds a marker or an aborted batch. */
    void skip(RecordBatch batch) {
        batches.add(new Batch(batch.baseOffset(), batch.lastOffset(), false));
    }

    /** Adds a batch's records while there is room. */
    void add(RecordBatch batch, Iterable<RawRecord> inBatch) {
        long next = Math.max(from, batch.baseOffset());
        for (RawRecord raw : inBatch) {
            if (raw.offset() < from) {
                continue;
            }
            isFull |= bytes + raw.bytes().remaining() > maxBytes && !(mayExceed && records.isEmpty());
            if (isFull) {
                return;
            }
            batches.add(new Batch(raw.offset(), raw.offset(), true));
            decode(raw).ifPresent(record -> {
                records.add(record);
                bytes += sizeOf(record);
            });
            isFull = records.size() >= maxRecords;
            next = raw.offset() + 1;
        }
        if (next <= batch.lastOffset()) { // compaction has removed the rest
            batches.add(new Batch(next, batch.lastOffset(), false, true));
        }
    }

    /** Adds the offsets of a batch that cannot be decompressed, so that they are dead-lettered instead of blocking the partition. */
    void addUnreadable(RecordBatch batch) {
        batches.add(new Batch(batch.baseOffset(), batch.lastOffset(), true));
        isFull = true;
    }

    /** The records of a batch that can be decoded. */
    static List<Record> recordsOf(RecordBatch batch) {
        return Decompression.withRecords(batch, all -> {
            List<Record> decoded = new ArrayList<>();
            all.forEach(raw -> decode(raw).ifPresent(decoded::add));
            return decoded;
        });
    }

    private static Optional<Record> decode(RawRecord raw) {
        try {
            return Optional.of(raw.decode());
        } catch (InvalidBatchException _) {
            return Optional.empty();
        }
    }

    /** The heap size, in bytes. */
    static long sizeOf(Record record) {
        return Job.sizeOf(record) + OBJECT_BYTES * (1L + record.headers().size());
    }
}

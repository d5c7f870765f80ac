package io.gokafka.transport.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.UUID;

/** A consume stream's position, and the conversion of fetched batches into messages. Not thread-safe. */
final class ConsumePosition {
    private static final long UNKNOWN = -1;

    /** The maximum decompressed size of a batch. A stream holds one such batch at a time. */
    private static final int MAX_DECOMPRESSED = 32 << 20;

    /** Nearly all batches decompress to less than this, so more is reserved only after a batch has needed it. */
    private static final int TYPICAL_DECOMPRESSED = 4 << 20;

    private final ConsumePlan plan;
    private Optional<UUID> topicId = Optional.empty();
    private long offset;
    private long end;
    private boolean exhausted;
    private boolean unfoldsToMuch;

    ConsumePosition(long start, ConsumePlan plan) {
        this.plan = plan;
        offset = start;
        end = plan.follow() ? Long.MAX_VALUE : UNKNOWN;
    }

    long offset() {
        return offset;
    }

    boolean isAtEnd() {
        return offset >= end || exhausted;
    }

    /** The memory that the next batch may need for decompression. */
    int decompressionBytes() {
        if (!plan.records()) {
            return 0;
        }
        return unfoldsToMuch ? MAX_DECOMPRESSED : TYPICAL_DECOMPRESSED;
    }

    /** Advances past the fetched data, message by message, for as long as they can be sent. The messages share its memory. */
    void advance(ConsumeRead read, ConsumeSink sink) throws InterruptedException {
        if (topicId.isPresent() && !topicId.equals(read.polled().topicId())) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_TOPIC,
                    "topic '" + read.polled().topic()
                            + "' was deleted and re-created: consume the new topic from the beginning");
        }
        topicId = read.polled().topicId();
        if (end == UNKNOWN) {
            end = plan.endOf(read.polled());
        }
        // committed records are available immediately, so if there are none up to the end, they were compacted away
        exhausted = !plan.follow() && !read.batches().hasRemaining();
        if (plan.records()) {
            sendRecords(read, sink);
        } else {
            sendBatches(read, sink);
        }
    }

    private void sendBatches(ConsumeRead read, ConsumeSink sink) throws InterruptedException {
        ByteBuffer bytes = read.batches();
        AbortedBatches aborted = read.aborted();
        int room = sink.room();
        ByteString kept = ByteString.EMPTY;
        int from = bytes.position(); // of the batches kept since the last skipped one
        int size = 0;
        long next = offset;
        for (RecordBatch batch : RecordBatches.in(bytes)) {
            if (batch.baseOffset() >= end) {
                next = Math.max(next, end); // the offsets before it were compacted away
                break;
            }
            if (aborted.contains(batch)) {
                kept = kept.concat(UnsafeByteOperations.unsafeWrap(bytes.slice(from, size)));
                from += size + batch.sizeInBytes();
                size = 0;
            } else if (kept.size() + size > 0 && kept.size() + size + batch.sizeInBytes() > room) {
                break;
            } else {
                size += batch.sizeInBytes();
            }
            next = batch.nextOffset();
        }
        if ((kept.size() + size > 0 || next > offset)
                && sink.send(read.message()
                        .setBatches(kept.concat(UnsafeByteOperations.unsafeWrap(bytes.slice(from, size))))
                        .setNextOffset(next)
                        .build())) {
            offset = next;
        }
    }

    private void sendRecords(ConsumeRead read, ConsumeSink sink) throws InterruptedException {
        RecordMessages messages = new RecordMessages(offset, read, sink);
        try {
            if (unpack(read, messages)) {
                messages.flush();
            }
        } finally {
            offset = messages.sent();
        }
    }

    /** Returns whether to continue. Anything that is not unpacked is fetched again. */
    private boolean unpack(ConsumeRead read, RecordMessages messages) throws InterruptedException {
        AbortedBatches aborted = read.aborted();
        for (RecordBatch batch : RecordBatches.in(read.batches())) {
            if (batch.baseOffset() >= end) {
                messages.skipTo(end); // the offsets before it were compacted away
                return true;
            }
            boolean isForReaders = !aborted.contains(batch) && !batch.isControl();
            Optional<Iterator<RawRecord>> records =
                    isForReaders ? decompressed(batch, read) : Optional.of(Collections.emptyIterator());
            if (records.isEmpty()) {
                return true;
            }
            if (!add(records.get(), batch, messages)) {
                return false;
            }
            messages.skipTo(Math.min(batch.nextOffset(), end));
            if (unfoldsToMuch && isForReaders) {
                return true; // memory was reserved for only one such batch
            }
        }
        return true;
    }

    private boolean add(Iterator<RawRecord> records, RecordBatch batch, RecordMessages messages)
            throws InterruptedException {
        while (records.hasNext()) {
            Record record = decoded(records, batch);
            if (record.offset() >= messages.next() && record.offset() < end && !messages.add(record)) {
                return false;
            }
        }
        return true;
    }

    /** A batch's records; empty if they need more memory than was reserved, in which case the next poll reserves more. */
    private Optional<Iterator<RawRecord>> decompressed(RecordBatch batch, ConsumeRead read) {
        try {
            RawRecords records = RawRecords.of(batch, decompressionBytes());
            int size = batch.compression() == Compression.NONE ? 0 : records.sizeInBytes();
            unfoldsToMuch = size > TYPICAL_DECOMPRESSED;
            read.needsOnly(Math.max(size, TYPICAL_DECOMPRESSED));
            return Optional.of(records.iterator());
        } catch (InvalidBatchException e) {
            if (unfoldsToMuch) {
                throw notUnpacked(batch, e);
            }
            unfoldsToMuch = true;
            return Optional.empty();
        }
    }

    private static Record decoded(Iterator<RawRecord> records, RecordBatch batch) {
        try {
            return records.next().decode();
        } catch (InvalidBatchException e) {
            throw notUnpacked(batch, e);
        }
    }

    private static RequestException notUnpacked(RecordBatch batch, InvalidBatchException e) {
        return new RequestException(
                ErrorCode.UNSUPPORTED,
                "the broker cannot unpack the batch at offset " + batch.baseOffset() + " (" + e.getMessage()
                        + "): use CONSUME_FORMAT_BATCHES instead");
    }
}

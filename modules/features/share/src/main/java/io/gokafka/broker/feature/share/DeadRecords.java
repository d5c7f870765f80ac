package io.gokafka.broker.feature.share;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.common.memory.MemoryBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Reads a partition's dead records so that they can be copied, in ascending order and within a byte limit. Single-threaded. */
final class DeadRecords {
    /** The object overhead of a decoded header. */
    private static final long HEADER_BYTES = 100;

    /** What the log has at an offset. */
    sealed interface Found {}

    record Copy(Record record) implements Found {}

    /** Retention or compaction has removed the record, or its batch cannot be decoded. */
    record Unreadable() implements Found {}

    /** The record does not fit in the remaining bytes. */
    record NoRoom(int bytes, long timestamp) implements Found {}

    private final PartitionReader reader;
    private final MemoryBudget memory;
    private final OffsetRanges<?> wanted;
    private final Map<Long, Found> read = new HashMap<>();
    private long room;
    private long readUpTo;

    DeadRecords(PartitionReader reader, MemoryBudget memory, OffsetRanges<?> wanted, int maxBytes) {
        this.reader = reader;
        this.memory = memory;
        this.wanted = wanted;
        this.room = maxBytes;
    }

    Found at(long offset) {
        if (offset >= readUpTo && offset >= reader.logStartOffset()) {
            read.clear();
            // Reading one batch at a time bounds the memory for decompression.
            try (StoredBatches stored = reader.awaitAndFind(offset, 1, Isolation.READ_DELAYED);
                    LoadedBatches loaded = stored.load(memory)) {
                for (RecordBatch batch : loaded.batches()) {
                    if (batch.lastOffset() >= offset) {
                        decode(batch);
                        readUpTo = batch.nextOffset();
                    }
                }
            }
        }
        return read.getOrDefault(offset, new Unreadable());
    }

    /** Empty when the record is unreadable. */
    OptionalLong timestampAt(long offset) {
        return switch (at(offset)) {
            case Copy(Record record) -> OptionalLong.of(record.timestamp());
            case NoRoom(int _, long timestamp) -> OptionalLong.of(timestamp);
            case Unreadable() -> OptionalLong.empty();
        };
    }

    private void decode(RecordBatch batch) {
        if (batch.isControl()
                || wanted.within(batch.baseOffset(), batch.lastOffset()).isEmpty()) {
            return;
        }
        try {
            read.putAll(Decompression.withRecords(batch, this::wantedOf));
        } catch (InvalidBatchException _) {
            // A batch that no worker can decode is a likely dead letter, whose headers still point to it.
        }
    }

    private Map<Long, Found> wantedOf(RawRecords records) {
        Map<Long, Found> found = new HashMap<>();
        for (RawRecord record : records) {
            if (!wanted.within(record.offset(), record.offset()).isEmpty()) {
                int bytes = record.bytes().remaining();
                room -= bytes;
                Found one = room < 0 ? new NoRoom(bytes, record.timestamp()) : new Copy(record.decode());
                room -= one instanceof Copy(Record copy)
                        ? HEADER_BYTES * copy.headers().size()
                        : 0;
                found.put(record.offset(), one);
            }
        }
        return found;
    }
}

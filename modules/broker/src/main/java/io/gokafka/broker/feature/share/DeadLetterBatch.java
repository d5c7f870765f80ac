package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.partition.PartitionReader;
import io.gokafka.broker.partition.Unfolding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds one batch of dead letters, with the headers of KIP-1191. Reads the source's log when records are copied. For one thread. */
final class DeadLetterBatch {
    private static final String PREFIX = "__dlq.errors.";

    /** Reads one batch at a time, which bounds what decompression can make. */
    private static final int READ_BYTES = 1;

    /** What a dead letter has of its record. */
    enum Content {
        /** Only the headers that locate the record. */
        HEADERS,
        /** Also the record's key, value and headers. */
        COPY,
        /** Only the headers, because the dead-letter topic refuses the copy for its size. */
        TOO_LARGE
    }

    private final String group;
    private final TopicPartition source;
    private final PartitionReader reader;
    private final Content content;
    private final int maxBytes;
    private final RecordBatchBuilder builder = new RecordBatchBuilder(1024);
    private final List<Range> included = new ArrayList<>();

    /** The wanted records of the last read, and the offset behind that read. */
    private final Map<Long, Record> read = new HashMap<>();

    private long readUpTo;

    /** {@code maxBytes} does not limit the first dead letter. */
    DeadLetterBatch(String group, TopicPartition source, PartitionReader reader, Content content, int maxBytes) {
        this.group = group;
        this.source = source;
        this.reader = reader;
        this.content = content;
        this.maxBytes = maxBytes;
    }

    /** Builds a batch of the first of these records, at least one. Called once. */
    RecordBatch build(List<Range> ranges, long now) {
        OffsetRanges<Stage> wanted = new OffsetRanges<>();
        ranges.forEach(range -> wanted.put(range.firstOffset(), range.lastOffset(), range.stage()));
        for (Range range : ranges) {
            long offset = range.firstOffset();
            while (offset <= range.lastOffset() && add(offset, range, wanted, now)) {
                offset++;
            }
            if (offset > range.firstOffset()) {
                included.add(new Range(range.firstOffset(), offset - 1, range.stage(), range.deliveryCount(), 0));
            }
            if (offset <= range.lastOffset()) {
                break;
            }
        }
        return builder.build();
    }

    /** The offsets that the batch has. */
    List<Range> included() {
        return included;
    }

    private boolean add(long offset, Range range, OffsetRanges<Stage> wanted, long now) {
        Optional<Record> original = content == Content.COPY ? original(offset, wanted) : Optional.empty();
        List<Header> headers = new ArrayList<>();
        // A dead letter that was sent back and has failed again gets only the new headers of this kind.
        original.ifPresent(record -> record.headers().stream()
                .filter(h -> !h.key().startsWith(PREFIX))
                .forEach(headers::add));
        headers.add(Header.of(PREFIX + "topic", source.topic()));
        headers.add(Header.of(PREFIX + "partition", Integer.toString(source.partition())));
        headers.add(Header.of(PREFIX + "offset", Long.toString(offset)));
        headers.add(Header.of(PREFIX + "group", group));
        headers.add(Header.of(PREFIX + "delivery.count", Integer.toString(range.deliveryCount())));
        headers.add(Header.of(PREFIX + "message", message(range.stage())));
        if (content != Content.HEADERS && original.isEmpty()) {
            headers.add(Header.of(PREFIX + "copy.missing", content == Content.COPY ? "unreadable" : "too large"));
        }
        byte @Nullable [] key = original.isPresent() ? original.get().key() : null;
        byte @Nullable [] value = original.isPresent() ? original.get().value() : null;
        if (builder.count() > 0
                && (long) builder.sizeInBytes() + RecordBatchBuilder.sizeOf(key, value, headers) > maxBytes) {
            return false;
        }
        builder.append(now, key, value, headers);
        return true;
    }

    /** Kafka's texts: programs may compare them. */
    private static String message(Stage cause) {
        return cause == Stage.REJECTED ? "Offset rejected by client." : "Offset delivery count exceeded the threshold.";
    }

    /** Empty when retention or compaction has removed the record, or its batch cannot be decoded. */
    private Optional<Record> original(long offset, OffsetRanges<Stage> wanted) {
        if (offset >= readUpTo && offset >= reader.logStartOffset()) {
            read.clear();
            try (LogSlice slice = reader.readIgnoringDelay(offset, READ_BYTES)) {
                for (RecordBatch batch : RecordBatches.in(slice.toBuffer())) {
                    if (batch.lastOffset() >= offset) {
                        decode(batch, wanted);
                        readUpTo = batch.nextOffset();
                    }
                }
            }
        }
        return Optional.ofNullable(read.get(offset));
    }

    private void decode(RecordBatch batch, OffsetRanges<Stage> wanted) {
        if (batch.isControl()
                || wanted.within(batch.baseOffset(), batch.lastOffset()).isEmpty()) {
            return;
        }
        try {
            read.putAll(Unfolding.of(batch, records -> {
                Map<Long, Record> found = new HashMap<>();
                for (RawRecord record : records) {
                    if (!wanted.within(record.offset(), record.offset()).isEmpty()) {
                        found.put(record.offset(), record.decode());
                    }
                }
                return found;
            }));
        } catch (InvalidBatchException _) {
            // A batch that no worker can decode is a likely dead letter. Its headers say where it is.
        }
    }
}

package io.gokafka.broker.feature.share;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.common.memory.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds one batch of dead letters. Single-threaded. */
final class DeadLetterBatch {
    private final ShareQueue queue;
    private final DeadLetterTarget target;
    private final AppendCheck schemas;
    private final long now;
    private final RecordBatchBuilder builder = new RecordBatchBuilder(1024);
    private final List<Range> included = new ArrayList<>();

    /** {@code now} is in epoch milliseconds. */
    DeadLetterBatch(ShareQueue queue, DeadLetterTarget target, AppendCheck schemas, long now) {
        this.queue = queue;
        this.target = target;
        this.schemas = schemas;
        this.now = now;
    }

    /**
     * Adds dead letters for as many of these records as fit in about {@code maxBytes}. Returns the size of the first record if it alone is
     * larger, and otherwise 0.
     */
    int fill(List<Range> ranges, int maxBytes, MemoryBudget reads) {
        boolean copies = target.wantsCopies() && target.mayCopy();
        DeadRecords originals = originals(ranges, copies ? maxBytes : 0, reads);
        for (Range range : ranges) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                if (!included.isEmpty() && builder.sizeInBytes() >= maxBytes) {
                    return 0;
                }
                if (!copies) {
                    Optional<String> missing = target.wantsCopies() ? Optional.of("denied") : Optional.empty();
                    add(
                            range,
                            offset,
                            letter(range, offset, originals.timestampAt(offset)).withoutCopy(missing, now));
                    continue;
                }
                DeadLetter letter = letter(range, offset, OptionalLong.empty());
                switch (originals.at(offset)) {
                    case DeadRecords.Copy(Record original) -> add(range, offset, letter.withCopy(original, now));
                    case DeadRecords.Unreadable() ->
                        add(range, offset, letter.withoutCopy(Optional.of("unreadable"), now));
                    case DeadRecords.NoRoom(int bytes, long _) -> {
                        return included.isEmpty() ? bytes : 0;
                    }
                }
            }
        }
        return 0;
    }

    /** Adds the dead letter for a range's first record, whose copy does not fit in the dead-letter topic. */
    void addTooLarge(Range range, boolean hasRoomForReason, MemoryBudget reads) {
        long offset = range.firstOffset();
        OptionalLong timestamp = originals(List.of(range), 0, reads).timestampAt(offset);
        // A topic that takes only small records may have no room for a long reason either.
        Range brief = hasRoomForReason ? range : new Range(offset, offset, range.stage(), range.deliveryCount(), 0);
        add(range, offset, letter(brief, offset, timestamp).withoutCopy(Optional.of("too large"), now));
    }

    private DeadRecords originals(List<Range> ranges, int maxBytes, MemoryBudget reads) {
        OffsetRanges<Stage> wanted = new OffsetRanges<>();
        ranges.forEach(range -> wanted.put(range.firstOffset(), range.lastOffset(), range.stage()));
        return new DeadRecords(queue.hosted().reader(), reads, wanted, maxBytes);
    }

    /** The offsets that have a dead letter, one per range. */
    List<Range> included() {
        return included;
    }

    RecordBatch build() {
        return builder.build();
    }

    private DeadLetter letter(Range range, long offset, OptionalLong recordTimestamp) {
        return new DeadLetter(
                queue.key().group(),
                queue.hosted().name(),
                offset,
                Optional.of(queue.key().topicId()),
                recordTimestamp,
                range.deliveryCount(),
                range.reason().isEmpty() ? causeOf(range) : range.reason());
    }

    /** The messages match Kafka's, because programs may compare them. */
    private static String causeOf(Range range) {
        return range.stage() == Stage.REJECTED
                ? "Offset rejected by client."
                : "Offset delivery count exceeded the threshold.";
    }

    private void add(Range range, long offset, Record letter) {
        Record fitted = target.fit(letter, schemas);
        builder.append(now, fitted.key(), fitted.value(), fitted.headers());
        included.add(range.between(offset, offset));
    }
}

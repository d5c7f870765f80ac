package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.feature.share.OffsetRanges.Span;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.Comparator;
import java.util.List;

/**
 * The stored state of one share group in one partition; see {@link ShareState}. Not thread-safe.
 *
 * <p>A record's state only increases, ordered by stage and then by delivery count, and a merge keeps the greater one for each offset.
 * Writes can therefore be repeated and reordered.
 */
final class StoredShare {
    private record Value(Stage stage, int count, long dueTime) {}

    private static final Comparator<Value> ORDER =
            Comparator.comparing(Value::stage).thenComparingInt(Value::count).thenComparingLong(Value::dueTime);

    /**
     * The topic when the state was created.
     *
     * @param index see {@link TopicMark#index}
     */
    record Origin(long index, int partitionCount) {}

    private final ShareState.Key key;
    private final long epoch;
    private final Origin origin;
    private final OffsetRanges<Value> unfinished = new OffsetRanges<>();
    private long term;
    private long end;
    private long retried;
    private long dead;
    private long dropped;
    private long expired;

    StoredShare(ShareState state, Origin origin) {
        this.key = state.key();
        this.epoch = state.epoch();
        this.origin = origin;
        this.term = state.term();
        this.end = state.endOffset();
        this.retried = state.retried();
        this.dead = state.dead();
        this.dropped = state.dropped();
        this.expired = state.expired();
        state.ranges().forEach(range -> unfinished.put(range.firstOffset(), range.lastOffset(), valueOf(range)));
    }

    ShareState.Key key() {
        return key;
    }

    Origin origin() {
        return origin;
    }

    long epoch() {
        return epoch;
    }

    long term() {
        return term;
    }

    int ranges() {
        return unfinished.size();
    }

    boolean hasDeadLetters() {
        return unfinished.all().stream().anyMatch(span -> span.value().stage != Stage.AVAILABLE);
    }

    /** The records before an offset that are waiting for the dead-letter topic. */
    List<Range> deadBefore(long offset) {
        return unfinished.within(0, offset - 1).stream()
                .filter(span -> span.value().stage != Stage.AVAILABLE)
                .map(StoredShare::rangeOf)
                .toList();
    }

    void open(long leaderTerm) {
        term = Math.max(term, leaderTerm);
    }

    /** The outcome that a write would have now. */
    Outcome check(Write write) {
        if (write.epoch() != epoch) {
            return Outcome.FENCED_EPOCH;
        }
        return write.term() == term ? Outcome.STORED : Outcome.FENCED_TERM;
    }

    /** Merges a write, unless it is fenced. */
    void merge(Write write) {
        if (check(write) == Outcome.STORED) {
            write.ranges().forEach(this::merge);
            retried = Math.max(retried, write.retried());
            dead = Math.max(dead, write.dead());
            dropped = Math.max(dropped, write.dropped());
            expired = Math.max(expired, write.expired());
        }
    }

    private void merge(Range range) {
        if (range.lastOffset() >= end) {
            // Acquisitions are not stored, so members may hold the offsets before the range, which are therefore not
            // finished.
            unfinished.put(end, range.lastOffset(), new Value(Stage.AVAILABLE, 0, 0));
            end = range.lastOffset() + 1;
        }
        if (range.stage() == Stage.FINISHED) {
            var _ = unfinished.remove(range.firstOffset(), range.lastOffset());
            return;
        }
        Value value = valueOf(range);
        for (Span<Value> span : unfinished.within(range.firstOffset(), range.lastOffset())) {
            if (ORDER.compare(value, span.value()) > 0) {
                unfinished.put(span.first(), span.last(), value);
            }
        }
    }

    private static Value valueOf(Range range) {
        return new Value(range.stage(), range.deliveryCount(), range.dueTime());
    }

    private static Range rangeOf(Span<Value> span) {
        return new Range(span.first(), span.last(), span.value().stage, span.value().count, span.value().dueTime);
    }

    /** An immutable copy. */
    ShareState toState() {
        List<Range> ranges = unfinished.all().stream().map(StoredShare::rangeOf).toList();
        return new ShareState(key, epoch, term, end, ranges, retried, dead, dropped, expired, List.of());
    }
}

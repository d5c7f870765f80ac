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
 * <p>A record's state only increases, ordered by stage, generation, the end of a receipt's lock and delivery count, and a merge keeps the greater one for each offset.
 * Writes can therefore be repeated and reordered.
 */
final class StoredShare {
    /** The heap size of this many characters equals that of a range. */
    private static final int CHARS_PER_WEIGHT = 50;

    private record Value(Stage stage, int generation, long lockMillis, int count, long dueTime, String reason) {
        /** The greater of two values. Two writes of one lock each bound it from below, even if the clock jumped between them. */
        Value merged(Value other) {
            Value greater = ORDER.compare(other, this) > 0 ? other : this;
            return lockMillis > 0 && other.lockMillis > 0 && generation == other.generation
                    ? new Value(
                            stage, generation, Math.max(lockMillis, other.lockMillis), count, greater.dueTime, reason)
                    : greater;
        }
    }

    private static final Value NEW = new Value(Stage.AVAILABLE, 0, 0, 0, 0, "");

    private static final Comparator<Value> ORDER = Comparator.comparing(Value::stage)
            .thenComparingInt(Value::generation)
            .thenComparing(value -> value.lockMillis == 0)
            .thenComparingInt(Value::count)
            .thenComparingLong(Value::dueTime);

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
    private final EndedJobs ended;
    private long reasonChars;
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
        this.ended = new EndedJobs(state.ended());
        state.ranges().forEach(range -> put(range.firstOffset(), range.lastOffset(), valueOf(range)));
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

    /** The memory in use, in ranges. */
    long weight() {
        return unfinished.size() + ended.size() + reasonChars / CHARS_PER_WEIGHT;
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
            // Most acquisitions are not stored, so members may hold the offsets before the range, which are therefore
            // not
            // finished.
            unfinished.put(end, range.lastOffset(), NEW);
            end = range.lastOffset() + 1;
        }
        ended.note(range);
        if (range.stage() == Stage.FINISHED) {
            remove(range.firstOffset(), range.lastOffset());
            return;
        }
        Value value = valueOf(range);
        for (Span<Value> span : unfinished.within(range.firstOffset(), range.lastOffset())) {
            put(span.first(), span.last(), span.value().merged(value));
        }
    }

    private void put(long first, long last, Value value) {
        remove(first, last);
        unfinished.put(first, last, value);
        reasonChars += (last - first + 1) * value.reason.length();
    }

    private void remove(long first, long last) {
        unfinished
                .remove(first, last)
                .forEach(
                        span -> reasonChars -= span.size() * span.value().reason.length());
    }

    private static Value valueOf(Range range) {
        return new Value(
                range.stage(),
                range.generation(),
                range.lockMillis(),
                range.deliveryCount(),
                range.dueTime(),
                range.reason());
    }

    private static Range rangeOf(Span<Value> span) {
        Value value = span.value();
        return new Range(
                span.first(),
                span.last(),
                value.stage,
                value.count,
                value.dueTime,
                value.generation,
                value.lockMillis,
                value.reason);
    }

    /** An immutable copy. */
    ShareState toState() {
        List<Range> ranges = unfinished.all().stream().map(StoredShare::rangeOf).toList();
        return new ShareState(key, epoch, term, end, ranges, retried, dead, dropped, expired, ended.toList());
    }
}

package io.gokafka.broker.feature.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A map from offsets to values that keeps consecutive offsets with equal values as one span. The size depends on the number of spans, not of
 * offsets. Not thread-safe.
 *
 * @param <V> compared by {@code equals}
 */
final class OffsetRanges<V> {
    /** The offsets from {@code first} to {@code last}, both inclusive. */
    record Span<V>(long first, long last, V value) {
        long size() {
            return last - first + 1;
        }
    }

    private final NavigableMap<Long, Span<V>> spans = new TreeMap<>();

    /** The number of spans. */
    int size() {
        return spans.size();
    }

    boolean isEmpty() {
        return spans.isEmpty();
    }

    /** A view of all spans, in ascending order. */
    Collection<Span<V>> all() {
        return Collections.unmodifiableCollection(spans.values());
    }

    Optional<Span<V>> first() {
        return Optional.ofNullable(spans.firstEntry()).map(Map.Entry::getValue);
    }

    /** The lowest offset with a value, starting at an offset. */
    OptionalLong firstFrom(long offset) {
        Map.Entry<Long, Span<V>> before = spans.floorEntry(offset);
        if (before != null && before.getValue().last >= offset) {
            return OptionalLong.of(offset);
        }
        Long next = spans.higherKey(offset);
        return next == null ? OptionalLong.empty() : OptionalLong.of(next);
    }

    /** The parts of the spans between two offsets, in ascending order. */
    List<Span<V>> within(long first, long last) {
        List<Span<V>> found = new ArrayList<>();
        for (Span<V> span : overlapping(first, last)) {
            found.add(new Span<>(Math.max(first, span.first), Math.min(last, span.last), span.value));
        }
        return found;
    }

    /** Removes the offsets, and returns what {@link #within} would have returned. */
    List<Span<V>> remove(long first, long last) {
        List<Span<V>> removed = within(first, last);
        for (Span<V> span : List.copyOf(overlapping(first, last))) {
            spans.remove(span.first);
            if (span.first < first) {
                add(span.first, first - 1, span.value);
            }
            if (span.last > last) {
                add(last + 1, span.last, span.value);
            }
        }
        return removed;
    }

    /** Sets the value of the offsets; {@code first <= last < Long.MAX_VALUE}. */
    void put(long first, long last, V value) {
        var _ = remove(first, last);
        long from = first;
        long to = last;
        Map.Entry<Long, Span<V>> before = spans.lowerEntry(first);
        if (before != null
                && before.getValue().last == first - 1
                && before.getValue().value.equals(value)) {
            from = before.getKey();
        }
        Span<V> after = spans.get(last + 1);
        if (after != null && after.value.equals(value)) {
            to = after.last;
            spans.remove(after.first);
        }
        add(from, to, value);
    }

    private void add(long first, long last, V value) {
        spans.put(first, new Span<>(first, last, value));
    }

    private Collection<Span<V>> overlapping(long first, long last) {
        if (first > last || spans.isEmpty()) {
            return List.of();
        }
        Map.Entry<Long, Span<V>> before = spans.floorEntry(first);
        long from = before != null && before.getValue().last >= first ? before.getKey() : first;
        return spans.subMap(from, true, last, true).values();
    }
}

package io.gokafka.broker.feature.management.console;

import java.util.List;
import java.util.function.Function;

/**
 * A part of a list.
 *
 * @param total how many the whole list has
 * @param offset how many come before this part
 */
record Page<T>(int total, int offset, List<T> items) {
    /** A part of a list that lacks {@code omitted} entries to save memory. A search does not see those entries. */
    record Partial<T>(int total, int offset, List<T> items, int omitted) {}

    /** The answer for a list that may lack entries. */
    Object lacking(int omitted) {
        return omitted == 0 ? this : new Partial<>(total, offset, items, omitted);
    }

    <R> Page<R> map(Function<T, R> view) {
        return with(items.stream().map(view).toList());
    }

    <R> Page<R> with(List<R> views) {
        return new Page<>(total, offset, views);
    }
}

package io.gokafka.broker.feature.management.console;

import java.util.List;
import java.util.function.Function;

/**
 * One page of a list.
 *
 * @param total the size of the whole list
 * @param offset the number of entries before this page
 */
record Page<T>(int total, int offset, List<T> items) {
    /** A page of a list from which {@code omitted} entries were dropped to save memory. Searches do not see those. */
    record Partial<T>(int total, int offset, List<T> items, int omitted) {}

    /** The response for a list that may be missing entries. */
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

package io.gokafka.broker.feature.group.state;

import java.util.HashMap;
import java.util.Map;

/**
 * Interns equal values. Thousands of groups have offsets for the same partitions, and copies would dominate their memory. Not thread-safe.
 */
public final class Interner<T> {
    /** Unused entries are dropped along with all others when this size is reached. */
    private static final int MAX_ENTRIES = 10_000;

    private final Map<T, T> known = new HashMap<>();

    /** The canonical instance of a value. */
    public T of(T value) {
        if (known.size() >= MAX_ENTRIES) {
            known.clear();
        }
        T before = known.putIfAbsent(value, value);
        return before == null ? value : before;
    }
}

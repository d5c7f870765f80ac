package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Unmodifiable copies of collections whose keys a client chooses. {@link Map#copyOf} and {@link Set#copyOf} take quadratic time when many
 * keys have similar hash codes. A {@link HashMap} keeps such keys in a tree, if they are {@link Comparable}.
 */
@Internal
public final class Copies {
    private static final int FEW = 64;

    private Copies() {}

    public static <K extends Comparable<K>, V> Map<K, V> of(Map<K, V> map) {
        if (map.size() <= FEW) {
            return Map.copyOf(map);
        }
        Map<K, V> copy = HashMap.newHashMap(map.size());
        map.forEach((key, value) -> copy.put(Objects.requireNonNull(key), Objects.requireNonNull(value)));
        return Collections.unmodifiableMap(copy);
    }

    public static <E extends Comparable<E>> Set<E> of(Set<E> set) {
        if (set.size() <= FEW) {
            return Set.copyOf(set);
        }
        set.forEach(Objects::requireNonNull);
        return Collections.unmodifiableSet(new HashSet<>(set));
    }
}

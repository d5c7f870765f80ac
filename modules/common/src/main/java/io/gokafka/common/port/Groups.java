package io.gokafka.common.port;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;

/** Members grouped by key, each group in arrival order. Not thread-safe. */
final class Groups<K, M> {
    private final Map<K, SequencedSet<M>> groups = new HashMap<>();
    private int size;

    void add(K key, M member) {
        if (groups.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(member)) {
            size++;
        }
    }

    void remove(K key, M member) {
        SequencedSet<M> group = groups.get(key);
        if (group != null && group.remove(member)) {
            size--;
            if (group.isEmpty()) {
                groups.remove(key);
            }
        }
    }

    /** The total number of members. */
    int size() {
        return size;
    }

    int sizeOf(K key) {
        SequencedSet<M> group = groups.get(key);
        return group == null ? 0 : group.size();
    }

    /** The group with the most members, with ties broken by the order of their first members. At least one group must exist. */
    SequencedSet<M> largest(Comparator<M> order) {
        return largest(groups.values(), order);
    }

    /** Like {@link #largest}, among the groups with these keys, at least one of which must exist. */
    SequencedSet<M> largestOf(List<K> keys, Comparator<M> order) {
        return largest(keys.stream().map(groups::get).filter(Objects::nonNull).toList(), order);
    }

    private SequencedSet<M> largest(Collection<SequencedSet<M>> some, Comparator<M> order) {
        return Collections.max(
                some,
                Comparator.<SequencedSet<M>>comparingInt(SequencedSet::size)
                        .thenComparing(SequencedSet::getFirst, order.reversed()));
    }
}

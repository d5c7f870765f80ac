package io.gokafka.api.security;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;

/** Members in groups, each group in the order of arrival. Not safe for use by several threads. */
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

    /** The members of all groups. */
    int size() {
        return size;
    }

    int sizeOf(K key) {
        SequencedSet<M> group = groups.get(key);
        return group == null ? 0 : group.size();
    }

    /** The group with the most members. Of equal groups, the one whose first member is first in the order. There must be a group. */
    SequencedSet<M> largest(Comparator<M> order) {
        return largest(groups.values(), order);
    }

    /** The same among the groups of some keys. One of the keys must have a group. */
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

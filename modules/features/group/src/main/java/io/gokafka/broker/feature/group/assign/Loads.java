package io.gokafka.broker.feature.group.assign;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.state.PartitionSets;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** An assignment under construction: each member's subscription and its partitions so far. Not thread-safe. */
public final class Loads {
    private final SortedMap<String, SortedSet<String>> subscribers;
    private final Map<String, Integer> sizes = new HashMap<>();

    /** Keyed by member, then topic. */
    private final SortedMap<String, SortedMap<String, NavigableSet<TopicPartition>>> held = new TreeMap<>();

    /** Partitions that are still with their previous owner, and are therefore costly to move. */
    private final Set<TopicPartition> sticky = new HashSet<>();

    public Loads(SortedMap<String, SortedSet<String>> subscribers, Set<String> members) {
        this.subscribers = subscribers;
        members.forEach(member -> {
            held.put(member, new TreeMap<>());
            sizes.put(member, 0);
        });
    }

    public Set<String> topics() {
        return subscribers.keySet();
    }

    public Set<String> members() {
        return held.keySet();
    }

    public SortedSet<String> subscribers(String topic) {
        return subscribers.getOrDefault(topic, Collections.emptySortedSet());
    }

    public boolean wants(String member, String topic) {
        return subscribers(topic).contains(member);
    }

    public int size(String member) {
        return sizes.getOrDefault(member, 0);
    }

    /** The lowest load of any member. */
    public int smallest() {
        return sizes.values().stream().mapToInt(Integer::intValue).min().orElse(0);
    }

    /** The topics of which the member has partitions. */
    public Set<String> topicsOf(String member) {
        return of(member).keySet();
    }

    public String leastLoaded(String topic) {
        return Collections.min(subscribers(topic), Comparator.comparingInt(this::size));
    }

    /** Leaves a partition with its previous owner. */
    public void keep(String member, TopicPartition partition) {
        sticky.add(partition);
        give(member, partition);
    }

    public void give(String member, TopicPartition partition) {
        of(member).computeIfAbsent(partition.topic(), t -> new TreeSet<>()).add(partition);
        sizes.merge(member, 1, Integer::sum);
    }

    /** Moves one of the topic's partitions, preferring one that had no previous owner. */
    public void move(String from, String to, String topic) {
        NavigableSet<TopicPartition> partitions = of(from).getOrDefault(topic, new TreeSet<>());
        TopicPartition moved =
                partitions.stream().filter(p -> !sticky.contains(p)).findFirst().orElseGet(partitions::last);
        partitions.remove(moved);
        if (partitions.isEmpty()) {
            of(from).remove(topic);
        }
        sizes.merge(from, -1, Integer::sum);
        give(to, moved);
    }

    public SortedMap<String, SortedSet<TopicPartition>> result() {
        SortedMap<String, SortedSet<TopicPartition>> result = new TreeMap<>();
        held.forEach((member, byTopic) -> result.put(
                member,
                PartitionSets.copyOf(
                        byTopic.values().stream().flatMap(Set::stream).toList())));
        return result;
    }

    private SortedMap<String, NavigableSet<TopicPartition>> of(String member) {
        return held.computeIfAbsent(member, m -> new TreeMap<>());
    }
}

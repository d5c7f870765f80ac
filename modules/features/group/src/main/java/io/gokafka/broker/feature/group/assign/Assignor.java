package io.gokafka.broker.feature.group.assign;

import io.gokafka.api.TopicPartition;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The {@code uniform} assignor, which spreads partitions over the members that subscribe to their topics.
 *
 * <ul>
 *   <li>Complete: each partition of a subscribed topic goes to exactly one of its subscribers.
 *   <li>Balanced: no chain of moves could make two members' loads more equal. With identical subscriptions, loads differ by at most one.
 *   <li>Sticky: members keep their partitions unless balance requires a move.
 *   <li>Deterministic: the result depends only on the arguments.
 * </ul>
 *
 * <p>It keeps what is still valid, gives each free partition to the least loaded member, starting with the topics that have the fewest
 * subscribers, and then evens out the loads along shortest chains ({@link LoadBalancer}). Sticky, balanced assignment comes from KIP-54.
 */
public final class Assignor {
    private Assignor() {}

    /**
     * Computes an assignment.
     *
     * @param wanted each member's subscribed topics
     * @param partitionCounts the topics that exist; others are ignored
     * @param previous the last assignment, which may include members and partitions that are gone
     * @return each member's partitions, which may be an empty set
     */
    public static SortedMap<String, SortedSet<TopicPartition>> assign(
            Map<String, ? extends Set<String>> wanted,
            Map<String, Integer> partitionCounts,
            Map<String, ? extends Set<TopicPartition>> previous) {
        Loads loads = new Loads(subscribers(wanted, partitionCounts), wanted.keySet());
        SortedSet<TopicPartition> free = partitions(loads, partitionCounts);
        previous.forEach((member, partitions) -> new TreeSet<>(partitions)
                .stream()
                        .filter(p -> loads.wants(member, p.topic()) && free.remove(p))
                        .forEach(p -> loads.keep(member, p)));
        free.stream()
                .sorted(Comparator.comparingInt((TopicPartition p) ->
                                loads.subscribers(p.topic()).size())
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(p -> loads.give(loads.leastLoaded(p.topic()), p));
        new LoadBalancer(loads).balance();
        return loads.result();
    }

    /** The subscribers of each existing topic that has any. */
    private static SortedMap<String, SortedSet<String>> subscribers(
            Map<String, ? extends Set<String>> wanted, Map<String, Integer> partitionCounts) {
        SortedMap<String, SortedSet<String>> byTopic = new TreeMap<>();
        wanted.forEach((member, topics) -> topics.stream()
                .filter(partitionCounts::containsKey)
                .forEach(topic ->
                        byTopic.computeIfAbsent(topic, t -> new TreeSet<>()).add(member)));
        return byTopic;
    }

    private static SortedSet<TopicPartition> partitions(Loads loads, Map<String, Integer> partitionCounts) {
        SortedSet<TopicPartition> all = new TreeSet<>();
        for (String topic : loads.topics()) {
            for (int i = 0; i < partitionCounts.getOrDefault(topic, 0); i++) {
                all.add(new TopicPartition(topic, i));
            }
        }
        return all;
    }
}

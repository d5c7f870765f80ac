package io.gokafka.broker.feature.group.share;

import io.gokafka.api.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Spreads partitions over the members of a share group, with the same counts as Kafka's {@code simple} assignor. Pure.
 *
 * <p>With M members and P partitions, each partition gets ceil(M / P) members, and the members' loads differ by at most one. Members keep
 * their partitions where these counts allow it. If subscriptions differ, each topic is spread separately over its subscribers.
 */
final class SimpleAssignor {
    static final String NAME = "simple";

    private SimpleAssignor() {}

    /**
     * Computes each member's partitions.
     *
     * @param subscriptions each member's topics
     * @param partitionCounts the subscribed topics that exist
     * @param previous the current assignment, which may lack some members
     */
    static Map<String, SortedSet<TopicPartition>> assign(
            SortedMap<String, SortedSet<String>> subscriptions,
            SortedMap<String, Integer> partitionCounts,
            Map<String, SortedSet<TopicPartition>> previous) {
        Map<String, SortedSet<TopicPartition>> result = new TreeMap<>();
        subscriptions.keySet().forEach(member -> result.put(member, new TreeSet<>()));
        if (Set.copyOf(subscriptions.values()).size() == 1) {
            new Spread(List.copyOf(subscriptions.keySet()), partitionCounts, result).run(previous);
        } else {
            partitionCounts.forEach((topic, count) -> {
                List<String> subscribers = subscriptions.entrySet().stream()
                        .filter(member -> member.getValue().contains(topic))
                        .map(Map.Entry::getKey)
                        .toList();
                new Spread(subscribers, new TreeMap<>(Map.of(topic, count)), result).run(previous);
            });
        }
        return result;
    }

    /** Spreads topics over members that all subscribe to them, and adds the outcome to {@code result}. */
    private static final class Spread {
        private final List<String> members;
        private final SortedMap<String, Integer> topics;
        private final Map<String, SortedSet<TopicPartition>> result;

        /** How many more members each partition needs. */
        private final Map<TopicPartition, Integer> vacancies = new LinkedHashMap<>();

        /** How many of these partitions each member has. */
        private final Map<String, Integer> loads = new HashMap<>();

        Spread(List<String> members, SortedMap<String, Integer> topics, Map<String, SortedSet<TopicPartition>> result) {
            this.members = members;
            this.topics = topics;
            this.result = result;
        }

        void run(Map<String, SortedSet<TopicPartition>> previous) {
            int partitions =
                    topics.values().stream().mapToInt(Integer::intValue).sum();
            if (partitions == 0 || members.isEmpty()) {
                return;
            }
            int sharing = Math.ceilDiv(members.size(), partitions);
            topics.forEach((topic, count) -> {
                for (int partition = 0; partition < count; partition++) {
                    vacancies.put(new TopicPartition(topic, partition), sharing);
                }
            });
            int places = sharing * partitions;
            int lowLoad = places / members.size();
            members.forEach(member -> keep(member, previous, lowLoad));
            int highLoads = places % members.size();
            for (String member : members) {
                if (highLoads > 0 && load(member) == lowLoad) {
                    keep(member, previous, lowLoad + 1);
                    highLoads -= load(member) - lowLoad;
                }
            }
            fill(Math.ceilDiv(places, members.size()));
        }

        private void keep(String member, Map<String, SortedSet<TopicPartition>> previous, int maxLoad) {
            SortedSet<TopicPartition> had = previous.get(member);
            if (had == null) {
                return;
            }
            TopicPartition first = new TopicPartition(topics.firstKey(), 0);
            TopicPartition end = new TopicPartition(topics.lastKey(), Integer.MAX_VALUE);
            for (TopicPartition partition : had.subSet(first, end)) {
                if (load(member) < maxLoad && vacancies.getOrDefault(partition, 0) > 0) {
                    give(member, partition);
                }
            }
        }

        /** A vacancy only remains if all members with room already have the partition, so every partition has a member. */
        private void fill(int maxLoad) {
            SortedSet<String> byLoad = new TreeSet<>(Comparator.comparingInt(this::load)
                    .thenComparingInt(member -> partitionsOf(member).size())
                    .thenComparing(Comparator.naturalOrder()));
            byLoad.addAll(members);
            for (TopicPartition partition : new ArrayList<>(vacancies.keySet())) {
                List<String> takers = byLoad.stream()
                        .takeWhile(member -> load(member) < maxLoad)
                        .filter(member -> !partitionsOf(member).contains(partition))
                        .limit(vacancies.getOrDefault(partition, 0))
                        .toList();
                for (String member : takers) {
                    byLoad.remove(member);
                    give(member, partition);
                    byLoad.add(member);
                }
            }
        }

        private void give(String member, TopicPartition partition) {
            if (partitionsOf(member).add(partition)) {
                loads.merge(member, 1, Integer::sum);
                vacancies.merge(partition, -1, Integer::sum);
            }
        }

        private SortedSet<TopicPartition> partitionsOf(String member) {
            return result.computeIfAbsent(member, _ -> new TreeSet<>());
        }

        private int load(String member) {
            return loads.getOrDefault(member, 0);
        }
    }
}

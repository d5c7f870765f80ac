package io.gokafka.broker.feature.group.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.topics.Topics;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The target assignments of share group members. They are not stored, so a group change never needs a record per member. A new leader
 * recomputes them from the members' stored assignments.
 *
 * <p>Threading: thread-safe, but a group must be read on its state's thread.
 */
final class ShareTargets {
    private final Topics topics;
    private final Map<String, Targets> byGroup = new ConcurrentHashMap<>();

    /** The targets, with the inputs that they were computed from. */
    private record Targets(
            SortedMap<String, SortedSet<String>> subscriptions,
            SortedMap<String, Integer> partitionCounts,
            Map<String, SortedSet<TopicPartition>> partitions) {}

    ShareTargets(Topics topics) {
        this.topics = topics;
    }

    /** The target for a member with this subscription. The member may be new to the group. */
    SortedSet<TopicPartition> of(Group group, String memberId, SortedSet<String> subscribed) {
        SortedMap<String, SortedSet<String>> subscriptions = new TreeMap<>();
        group.shareMembers().forEach((id, member) -> subscriptions.put(id, member.topics()));
        subscriptions.put(memberId, subscribed);
        Targets targets = byGroup.get(group.name());
        if (targets == null
                || !targets.subscriptions.equals(subscriptions)
                || !targets.partitionCounts.equals(partitionCounts(subscriptions))) {
            SortedMap<String, Integer> counts = partitionCounts(subscriptions);
            Map<String, SortedSet<TopicPartition>> previous = targets == null ? assigned(group) : targets.partitions;
            targets = new Targets(subscriptions, counts, SimpleAssignor.assign(subscriptions, counts, previous));
            byGroup.put(group.name(), targets);
        }
        return targets.partitions.getOrDefault(memberId, PartitionSets.NONE);
    }

    /** Frees the targets of each group that {@code isKept} rejects. */
    void retain(Predicate<String> isKept) {
        byGroup.keySet().removeIf(isKept.negate());
    }

    private static Map<String, SortedSet<TopicPartition>> assigned(Group group) {
        Map<String, SortedSet<TopicPartition>> assigned = new HashMap<>();
        group.shareMembers().forEach((id, member) -> assigned.put(id, member.assigned()));
        return assigned;
    }

    private SortedMap<String, Integer> partitionCounts(SortedMap<String, SortedSet<String>> subscriptions) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        subscriptions.values().stream()
                .distinct()
                .flatMap(Set::stream)
                .forEach(topic -> topics.partitionCount(topic).ifPresent(count -> counts.put(topic, count)));
        return counts;
    }
}

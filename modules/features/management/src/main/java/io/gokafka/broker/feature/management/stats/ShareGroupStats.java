package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.QueueFigures;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The share groups in a stats snapshot. Immutable.
 *
 * @param groups by name, sorted
 * @param omitted the share groups that {@code groups} lacks
 */
public record ShareGroupStats(Map<String, Group> groups, Omitted omitted) {
    static final ShareGroupStats NONE = new ShareGroupStats(Map.of(), Omitted.NONE);

    /** A share group, and the broker that reported it. */
    public record Group(BrokerId coordinator, List<QueueFigures> partitions) {}

    private record Head(String group, String topic, int partition, long startOffset) {}

    /** Two brokers may report the same group during a coordinator failover, but it counts once. */
    static ShareGroupStats of(Map<BrokerId, DescribeQueues.Result> reported) {
        Map<String, Group> groups = new TreeMap<>();
        reported.forEach((broker, stats) -> stats.partitions().stream()
                .collect(Collectors.groupingBy(QueueFigures::group))
                .forEach((name, partitions) -> groups.put(name, new Group(broker, List.copyOf(partitions)))));
        return new ShareGroupStats(
                Collections.unmodifiableMap(groups),
                Omitted.of(reported, DescribeQueues.Result::omittedGroups, DescribeQueues.Result::lacksGroups));
    }

    /** The partitions of all groups. */
    public List<QueueFigures> partitions() {
        return groups.values().stream()
                .flatMap(group -> group.partitions().stream())
                .toList();
    }

    /** These statistics for only some partitions. Groups with none of them are omitted. */
    public ShareGroupStats only(Predicate<QueueFigures> isKept) {
        Map<String, Group> kept = new TreeMap<>(groups);
        kept.replaceAll((_, group) -> new Group(
                group.coordinator(), group.partitions().stream().filter(isKept).toList()));
        kept.values().removeIf(group -> group.partitions().isEmpty());
        return new ShareGroupStats(Collections.unmodifiableMap(kept), omitted);
    }

    /**
     * Dead letters are always pending briefly. They are stuck when the previous poll saw them too, and their partition has not
     * moved. The sentence names no group, because a client may be denied some.
     */
    Optional<String> attention(ShareGroupStats before) {
        Set<Head> stuck = withPendingLetters();
        stuck.retainAll(before.withPendingLetters());
        long affected = stuck.stream().map(Head::group).distinct().count();
        return affected == 0
                ? Optional.empty()
                : Optional.of("Dead letters from " + affected + (affected == 1 ? " share group" : " share groups")
                        + " cannot be written and are being held until they can. Check the dead-letter topic, which"
                        + " 'gokafka groups describe NAME' shows.");
    }

    private Set<Head> withPendingLetters() {
        return partitions().stream()
                .filter(each -> each.deadPending() > 0)
                .map(each -> new Head(each.group(), each.topic(), each.partition(), each.startOffset()))
                .collect(Collectors.toCollection(HashSet::new));
    }
}

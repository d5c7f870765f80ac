package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.OffsetGap;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.GroupState;
import io.gokafka.common.topic.ConsumerLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A consumer group in a stats snapshot.
 *
 * @param rank its rank among the coordinator's groups, from 0: first those with members, then by latest commit
 * @param positions ordered by topic and partition, omitting partitions whose end no broker reported
 * @param isPartial whether any partition was omitted
 */
public record GroupLag(
        String name,
        BrokerId coordinator,
        int rank,
        GroupState state,
        int members,
        List<Position> positions,
        boolean isPartial) {
    /**
     * A group's position in a partition.
     *
     * @param offset the committed offset; negative if there is none
     * @param lag the offsets left to read; see {@link ConsumerLag}
     * @param deleted the offsets between the committed offset and the log start, which the group can no longer read
     */
    public record Position(String topic, int partition, long offset, long lag, long deleted) {}

    static GroupLag of(DescribeUsage.Group group, BrokerId coordinator, int rank, Map<String, TopicStats> topics) {
        List<Position> positions = positionsOf(group.offsets(), topics);
        return new GroupLag(
                group.name(),
                coordinator,
                rank,
                group.state(),
                group.members(),
                positions,
                positions.size() < group.offsets().size());
    }

    /** The positions of a group, by topic and partition. An offset is negative without a commit. */
    public static List<Position> positionsOf(Map<TopicPartition, Long> offsets, Map<String, TopicStats> topics) {
        List<Position> positions = new ArrayList<>();
        new TreeMap<>(offsets)
                .forEach((where, offset) -> Optional.ofNullable(topics.get(where.topic()))
                        .flatMap(topic -> topic.partition(where.partition()))
                        .filter(PartitionStats::isKnown)
                        .ifPresent(partition -> positions.add(new Position(
                                partition.topic(), // one string for all groups
                                where.partition(),
                                offset,
                                ConsumerLag.of(offset, partition.start(), partition.end(), partition.gaps()),
                                offset < 0
                                        ? 0
                                        : OffsetGap.countOutside(partition.gaps(), offset, partition.start())))));
        return List.copyOf(positions);
    }

    /** The group with the positions of only some topics. Copies nothing when all positions are kept. */
    GroupLag only(Set<String> topics) {
        Predicate<Position> isKept = each -> topics.contains(each.topic());
        return positions.stream().allMatch(isKept)
                ? this
                : new GroupLag(
                        name,
                        coordinator,
                        rank,
                        state,
                        members,
                        positions.stream().filter(isKept).toList(),
                        isPartial);
    }

    /** The sum of a value for each topic, by name. */
    public SortedMap<String, Long> sumByTopic(ToLongFunction<Position> value) {
        SortedMap<String, Long> sums = new TreeMap<>();
        positions.forEach(each -> sums.merge(each.topic(), value.applyAsLong(each), Long::sum));
        return sums;
    }

    long lag() {
        return positions.stream().mapToLong(Position::lag).sum();
    }
}

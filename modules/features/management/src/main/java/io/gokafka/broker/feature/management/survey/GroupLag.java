package io.gokafka.broker.feature.management.survey;

import io.gokafka.api.BrokerId;
import io.gokafka.api.ConsumerLag;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.GroupState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * A consumer group in a survey.
 *
 * @param positions by topic and partition; without partitions whose end no broker has told
 */
public record GroupLag(String name, BrokerId coordinator, GroupState state, int members, List<Position> positions) {
    /**
     * A group's place in a partition.
     *
     * @param offset the committed offset
     * @param lag the offsets that are left to read; see {@link ConsumerLag}
     * @param deleted the offsets between the committed offset and the log's start, which the group can no longer read
     */
    public record Position(String topic, int partition, long offset, long lag, long deleted) {}

    static GroupLag of(DescribeUsage.Group group, BrokerId coordinator, Map<String, TopicFigures> topics) {
        List<Position> positions = new ArrayList<>();
        new TreeMap<>(group.offsets())
                .forEach((where, offset) -> Optional.ofNullable(topics.get(where.topic()))
                        .flatMap(topic -> topic.partition(where.partition()))
                        .filter(partition -> partition.isKnown() && offset >= 0)
                        .ifPresent(partition -> positions.add(new Position(
                                where.topic(),
                                where.partition(),
                                offset,
                                ConsumerLag.of(offset, partition.start(), partition.end()),
                                Math.max(0, partition.start() - offset)))));
        return new GroupLag(group.name(), coordinator, group.state(), group.members(), positions);
    }

    /** The sum of a figure for each topic, by name. */
    public SortedMap<String, Long> sumByTopic(ToLongFunction<Position> figure) {
        SortedMap<String, Long> sums = new TreeMap<>();
        positions.forEach(each -> sums.merge(each.topic(), figure.applyAsLong(each), Long::sum));
        return sums;
    }

    long lag() {
        return positions.stream().mapToLong(Position::lag).sum();
    }
}

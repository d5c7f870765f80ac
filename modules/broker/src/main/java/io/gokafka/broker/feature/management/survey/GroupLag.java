package io.gokafka.broker.feature.management.survey;

import io.gokafka.api.BrokerId;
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
    /** A committed offset, and how far it is behind the high watermark. The two are not of one instant, so a lag below 0 counts as 0. */
    public record Position(String topic, int partition, long offset, long lag) {}

    static GroupLag of(DescribeUsage.Group group, BrokerId coordinator, Map<String, TopicFigures> topics) {
        List<Position> positions = new ArrayList<>();
        new TreeMap<>(group.offsets())
                .forEach((where, offset) -> Optional.ofNullable(topics.get(where.topic()))
                        .flatMap(topic -> topic.partition(where.partition()))
                        .filter(partition -> partition.isKnown() && offset >= 0)
                        .ifPresent(partition -> positions.add(new Position(
                                where.topic(), where.partition(), offset, Math.max(0, partition.end() - offset)))));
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

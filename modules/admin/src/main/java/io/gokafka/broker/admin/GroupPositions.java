package io.gokafka.broker.admin;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.Metadata;
import io.gokafka.common.topic.ConsumerLag;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Looks up a group's positions. The methods block and throw {@link RequestException}. */
public final class GroupPositions {
    /** The offset reported for a partition that the group reads but has not committed. */
    public static final long NO_COMMIT = -1;

    private GroupPositions() {}

    /** The offsets of a group of any type, by partition. See {@link ConsumerLag#wholeTopics} for the partitions with {@link #NO_COMMIT}. */
    public static SortedMap<TopicPartition, Long> of(ClusterAccess cluster, DescribeGroup.Result group) {
        return of(
                cluster,
                group,
                names -> cluster.ask(new Metadata(List.copyOf(names), false, false))
                        .topics());
    }

    /** The same for a caller that already has the metadata. {@code topics} omits unknown names. */
    public static SortedMap<TopicPartition, Long> of(
            ClusterAccess cluster, DescribeGroup.Result group, Function<Set<String>, List<Metadata.Topic>> topics) {
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        if (group.type() == GroupType.SHARE) {
            cluster.ask(new DescribeShareOffsets(group.name(), Optional.empty()))
                    .partitions()
                    .forEach(each ->
                            offsets.put(new TopicPartition(each.topic(), each.partition()), each.startOffset()));
            return offsets;
        }
        cluster.ask(new FetchOffsets(group.name(), Optional.empty()))
                .offsets()
                .forEach((where, offset) -> offsets.put(where, offset.offset()));
        offsets.values().removeIf(offset -> offset < 0);
        Set<String> whole = ConsumerLag.wholeTopics(
                group.protocolType(),
                group.members().stream().map(DescribeGroup.Member::assigned).toList(),
                offsets.keySet());
        if (!whole.isEmpty()) {
            topics.apply(whole).stream()
                    .flatMap(topic -> ClusterAccess.partitionsOf(topic).stream())
                    .forEach(where -> offsets.putIfAbsent(where, NO_COMMIT));
        }
        return offsets;
    }
}

package io.gokafka.common.topic;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How far a consumer group is behind in a partition. The commands, the console and the metrics all use this definition. */
public final class ConsumerLag {
    private ConsumerLag() {}

    /**
     * The number of offsets that the group can still read. Deleted records and a restore's gaps do not count. The arguments need not be read at the same
     * instant.
     *
     * @param committed the group's committed offset; negative if there is none, in which case all records count
     * @param logStart the log start offset
     * @param highWatermark the offset after the last committed record
     * @param gaps the partition's gaps
     * @return 0 or more
     */
    public static long of(long committed, long logStart, long highWatermark, List<OffsetGap> gaps) {
        return OffsetGap.countOutside(gaps, Math.max(committed, logStart), highWatermark);
    }

    /**
     * The topics in which every partition counts toward a group's lag, even one without a committed offset. A topic counts if a member is
     * assigned one of its partitions, or if the group has committed an offset in it. A group whose consumers assign their own partitions
     * has no such topics.
     *
     * @param protocolType the group's protocol type
     * @param assigned the partitions of each member
     * @param committed the partitions with a committed offset
     */
    public static Set<String> wholeTopics(
            String protocolType, List<List<TopicPartition>> assigned, Collection<TopicPartition> committed) {
        return protocolType.equals("consumer")
                ? Stream.concat(committed.stream(), assigned.stream().flatMap(List::stream))
                        .map(TopicPartition::topic)
                        .collect(Collectors.toSet())
                : Set.of();
    }
}

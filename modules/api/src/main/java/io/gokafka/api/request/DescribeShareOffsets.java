package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a share group's progress. A group that does not exist has no offsets.
 *
 * @param group the share group
 * @param partitions the partitions to describe; empty for all that the group has used
 */
public record DescribeShareOffsets(String group, Optional<List<TopicPartition>> partitions)
        implements Request<DescribeShareOffsets.Result> {
    public DescribeShareOffsets {
        partitions = partitions.map(List::copyOf);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The statistics.
     *
     * @param partitions sorted by topic and partition. A requested partition that the group has not used, or that does not exist, has start
     *     offset -1
     * @param failures requested partitions that the client may not describe
     */
    public record Result(List<QueueFigures> partitions, Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
            failures = Copies.of(failures);
        }
    }
}

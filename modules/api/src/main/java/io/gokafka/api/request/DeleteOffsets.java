package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.Map;
import java.util.Set;

/**
 * Deletes a group's committed offsets for some partitions.
 *
 * @param group the group; {@code UNKNOWN_GROUP} if it does not exist
 * @param partitions the partitions; one without an offset counts as a success
 */
public record DeleteOffsets(String group, Set<TopicPartition> partitions) implements Request<DeleteOffsets.Result> {
    public DeleteOffsets {
        partitions = Copies.of(partitions);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The offsets were deleted, except for those that failed.
     *
     * @param failures why an offset was not deleted: {@code GROUP_SUBSCRIBED_TO_TOPIC} if members are consuming the topic
     */
    public record Result(Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}

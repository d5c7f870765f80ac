package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.Map;

/**
 * Sets the start offsets of an empty share group, discarding the partitions' acknowledgements and delivery counts. The group is created if
 * it does not exist. Fails with {@code GROUP_NOT_EMPTY}, or with {@code UNKNOWN_GROUP} for a consumer group.
 *
 * @param group the share group
 * @param offsets the new start offsets, 0 or more
 */
public record AlterShareOffsets(String group, Map<TopicPartition, Long> offsets)
        implements Request<AlterShareOffsets.Result> {
    public AlterShareOffsets {
        offsets = Copies.of(offsets);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The offsets were stored, except for those that failed.
     *
     * @param failures {@code UNKNOWN_TOPIC}, {@code UNKNOWN_PARTITION}, {@code TOPIC_DENIED}, or {@code INVALID_REQUEST} for a negative
     *     offset
     */
    public record Result(Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}

package io.gokafka.api.request;

import java.util.List;
import java.util.Map;

/**
 * Deletes an empty share group's state for some topics. Fails with {@code GROUP_NOT_EMPTY} or {@code UNKNOWN_GROUP}.
 *
 * @param group the share group
 * @param topics the topics' names
 */
public record DeleteShareOffsets(String group, List<String> topics) implements Request<DeleteShareOffsets.Result> {
    public DeleteShareOffsets {
        topics = List.copyOf(topics);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The offsets were deleted, except for the topics that failed.
     *
     * @param failures keyed by topic: {@code TOPIC_DENIED}, or {@code UNKNOWN_TOPIC} if the topic does not exist or the group has no
     *     offsets in it
     */
    public record Result(Map<String, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}

package io.gokafka.api.request;

import java.util.List;
import java.util.Map;

/**
 * Deletes what a share group without members has stored of some topics. Fails with {@code GROUP_NOT_EMPTY} or {@code UNKNOWN_GROUP}.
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
     * The offsets are deleted, except those of topics with a failure.
     *
     * @param failures by topic: {@code TOPIC_DENIED}, or {@code UNKNOWN_TOPIC} when there is no such topic or the group has no offsets of it
     */
    public record Result(Map<String, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}

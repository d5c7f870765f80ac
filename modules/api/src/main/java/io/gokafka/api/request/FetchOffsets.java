package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Returns a group's committed offsets.
 *
 * @param group the group; an unknown one has no offsets
 * @param partitions the partitions; empty for all
 * @param member the calling member, if any. The request is rejected if the group does not know it or its epoch differs
 * @param stable whether to withhold offsets that an open transaction is changing; the response lists their partitions
 */
public record FetchOffsets(
        String group, Optional<List<TopicPartition>> partitions, Optional<CommitOffsets.Member> member, boolean stable)
        implements Request<FetchOffsets.Result> {

    /** Fetches offsets without checking membership. */
    public FetchOffsets(String group, Optional<List<TopicPartition>> partitions) {
        this(group, partitions, Optional.empty(), false);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The offsets of the partitions that have one.
     *
     * @param offsets the offsets
     * @param unstable if stable offsets were requested, the partitions whose offsets an open transaction is changing; retry for these
     */
    public record Result(Map<TopicPartition, CommittedOffset> offsets, Set<TopicPartition> unstable)
            implements Response {
        public Result {
            offsets = Copies.of(offsets);
            unstable = Copies.of(unstable);
        }
    }
}

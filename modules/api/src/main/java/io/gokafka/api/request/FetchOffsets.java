package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Returns the committed offsets of a group.
 *
 * @param group the group; an unknown one has no offsets
 * @param partitions which partitions; empty for all
 * @param member the member that asks: refused when the group does not know it or its epoch is another; empty: anybody
 * @param stable whether offsets are held back while a transaction that changes them is open: the answer names those
 */
public record FetchOffsets(
        String group, Optional<List<TopicPartition>> partitions, Optional<CommitOffsets.Member> member, boolean stable)
        implements Request<FetchOffsets.Result> {
    /** The offsets as they are, whatever transactions are open. */
    public FetchOffsets(
            String group, Optional<List<TopicPartition>> partitions, Optional<CommitOffsets.Member> member) {
        this(group, partitions, member, false);
    }

    /** Anybody may ask. */
    public FetchOffsets(String group, Optional<List<TopicPartition>> partitions) {
        this(group, partitions, Optional.empty());
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The offsets of those partitions that have any.
     *
     * @param offsets the offsets
     * @param unstable partitions whose offsets a transaction is about to change, when stable ones were asked for: ask again
     */
    public record Result(Map<TopicPartition, CommittedOffset> offsets, Set<TopicPartition> unstable)
            implements Response {
        public Result {
            offsets = Copies.of(offsets);
            unstable = Copies.of(unstable);
        }

        /** All are stable. */
        public Result(Map<TopicPartition, CommittedOffset> offsets) {
            this(offsets, Set.of());
        }
    }
}

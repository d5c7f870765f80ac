package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Commits offsets that a link has read from its source, in a group without members. Only brokers may ask. The coordinator refuses offsets that
 * were read before others that it has seen, and offsets of promoted topics. So a late request cannot move a group back.
 *
 * @param topicIds the ids that the offsets' topics have here
 * @param term in which the sender leads the metadata
 * @param round counts the sender's readings of the source's offsets
 */
@Internal
public record CopyOffsets(
        String group, Map<TopicPartition, CommittedOffset> offsets, List<UUID> topicIds, long term, long round)
        implements Request<CopyOffsets.Result> {
    public CopyOffsets {
        offsets = Copies.of(offsets);
        topicIds = List.copyOf(topicIds);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** All offsets are stored. */
    public record Result() implements Response {}
}

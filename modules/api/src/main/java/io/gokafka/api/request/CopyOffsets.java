package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Commits offsets that a link has read from its source to an empty group. Inter-broker only. The coordinator rejects offsets that are older
 * than ones it has already seen, and offsets of promoted topics, so a delayed request cannot rewind a group.
 *
 * @param topicIds the local IDs of the offsets' topics
 * @param term the sender's term as metadata leader
 * @param round counts how often the sender has read the source's offsets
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

    /** All offsets were committed. */
    public record Result() implements Response {}
}

package io.gokafka.transport.kafka.api;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.transport.TopicDirectory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Remembers, for one connection, which topic a name stood for when the client last read or committed offsets. A consumer that uses
 * {@code assign()} is in no group, so this is the only way to notice that its position belongs to a topic that a restore has replaced.
 *
 * <p>Safe for use by several threads.
 */
public final class OffsetOrigins {
    private static final int MAX_TOPICS = 100;

    /** Stands in for the member id of a consumer that has none. */
    private static final String STALE_CONSUMER = "consumer-of-replaced-topic";

    private final SequencedMap<String, UUID> ids = new LinkedHashMap<>();

    /** Notes that the client's positions are of this topic. Only the latest hundred topics are kept. */
    public synchronized void note(TopicDirectory.Topic topic) {
        ids.putLast(topic.name(), topic.id());
        if (ids.size() > MAX_TOPICS) {
            ids.pollFirstEntry();
        }
    }

    /**
     * Who commits, as the coordinator should see it. The coordinator keeps a committer with an id but no epoch from overwriting restored offsets.
     *
     * @param named the member that the request names
     */
    public synchronized Optional<CommitOffsets.Member> committer(
            Optional<CommitOffsets.Member> named, Collection<TopicDirectory.Topic> topics) {
        if (named.filter(member -> member.epoch() >= 0).isPresent()) {
            return named;
        }
        if (topics.stream().allMatch(topic -> topic.id().equals(ids.get(topic.name())))) {
            return Optional.empty();
        }
        boolean isStale =
                topics.stream().anyMatch(topic -> !topic.id().equals(ids.getOrDefault(topic.name(), topic.id())));
        return isStale ? Optional.of(new CommitOffsets.Member(STALE_CONSUMER, -1)) : named;
    }
}

package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.coordinator.TopicMark;
import java.util.Optional;

/**
 * A committed offset and its topic.
 *
 * @param offset the committed offset
 * @param topic the topic; empty in the oldest formats, where the offset applies to any topic with that name
 * @param isImported whether an import stored the offset, in which case it has a topic
 * @param isRestored whether a restore stored the offset, in which case it has a topic
 */
public record StoredOffset(CommittedOffset offset, Optional<TopicMark> topic, boolean isImported, boolean isRestored) {

    /** An offset that a client has committed. */
    public StoredOffset(CommittedOffset offset, Optional<TopicMark> topic) {
        this(offset, topic, false, false);
    }
}

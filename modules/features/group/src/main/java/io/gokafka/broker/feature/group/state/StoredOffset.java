package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.coordinator.TopicMark;
import java.util.Optional;

/**
 * A committed offset, and of which topic.
 *
 * @param offset what was committed
 * @param topic the topic; empty when it was stored before topics were noted: it is of any topic of the name
 * @param isCopied whether an import has stored the offset. Such an offset has a topic
 * @param isRestored whether a restore has stored the offset. Such an offset has a topic
 */
public record StoredOffset(CommittedOffset offset, Optional<TopicMark> topic, boolean isCopied, boolean isRestored) {

    /** An offset that a client has committed. */
    public StoredOffset(CommittedOffset offset, Optional<TopicMark> topic) {
        this(offset, topic, false, false);
    }
}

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
 * @param restore present if a restore has stored the offset, even if a tool has since moved it back. Such an offset has a topic
 */
public record StoredOffset(
        CommittedOffset offset, Optional<TopicMark> topic, boolean isCopied, Optional<RestoreMark> restore) {

    /** An offset that a client has committed. */
    public StoredOffset(CommittedOffset offset, Optional<TopicMark> topic) {
        this(offset, topic, false, Optional.empty());
    }

    /** The same offset with another restore mark. */
    public StoredOffset with(RestoreMark mark) {
        return new StoredOffset(offset, topic, isCopied, Optional.of(mark));
    }
}

package io.gokafka.broker.metadata;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.state.Decision;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What the kernel decides about the topics of links. Pure. */
final class CopyDecisions {
    private CopyDecisions() {}

    /** Makes a new topic a copy, in the batch that creates the topic. */
    static Decision<TopicCreated> create(
            ClusterState state, UUID link, Optional<UUID> sourceTopic, Decision<TopicCreated> created) {
        LinksImage links = state.view().links();
        TopicCreated topic = created.answer();
        if (links.link(link).isEmpty()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "the link of topic '" + topic.name() + "' has been deleted");
        }
        if (links.copiesOf(link).stream().anyMatch(copy -> copy.name().equals(topic.name()))) {
            throw new RequestException(
                    ErrorCode.TOPIC_EXISTS, "topic '" + topic.name() + "' was promoted, and is not copied again");
        }
        return created.records().isEmpty()
                ? created
                : ClusterDecisions.decision(
                        List.of(new CopySet(topic.id(), topic.name(), link, sourceTopic), topic), topic);
    }
}

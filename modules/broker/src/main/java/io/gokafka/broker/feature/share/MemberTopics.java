package io.gokafka.broker.feature.share;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Finds the partitions that one request of a member names, and checks the member's right to read them. For one thread at a time. */
final class MemberTopics {
    private final ShareServices services;
    private final String group;
    private final RequestContext client;
    private final String request;
    private final Map<String, Optional<Failure>> verdicts = new HashMap<>();

    /** {@code request} is the request's name in the audit log. */
    MemberTopics(ShareServices services, String group, RequestContext client, String request) {
        this.services = services;
        this.group = group;
        this.client = client;
        this.request = request;
    }

    /** Throws {@code TOPIC_DENIED}, or says that the partition does not exist. Without the right, a name does not tell whether its topic exists. */
    ShareState.Key keyOf(SharedPartition name) {
        ClusterImage.Topic topic;
        if (name.topicId().isPresent()) {
            UUID id = name.topicId().get();
            topic = services.image().topic(id).orElseThrow(() -> ShareServices.unknownTopic(id));
            checkRight(topic.name());
        } else {
            checkRight(name.topic());
            topic = services.topic(name.topic());
        }
        return ShareServices.key(group, topic, name.partition());
    }

    private void checkRight(String topic) {
        Optional<Failure> refusal = verdicts.computeIfAbsent(
                topic,
                _ -> services.kernel()
                        .security()
                        .authorizer()
                        .check(client, Right.topic(Operation.READ, topic), request));
        if (refusal.isPresent()) {
            throw refusal.get().toException();
        }
    }
}

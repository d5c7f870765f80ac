package io.gokafka.broker.feature.share;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.text.Printable;
import java.util.HashMap;
import java.util.List;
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
                topic, _ -> check(Right.topic(Operation.READ, topic)).or(() -> checkDeadLetters(topic)));
        if (refusal.isPresent()) {
            throw refusal.get().toException();
        }
    }

    /** By rejecting the records of a topic of its own choice, a member could write anything to the group's dead-letter topic. */
    private Optional<Failure> checkDeadLetters(String topic) {
        if (authorizer().hasAll(client)) {
            return Optional.empty();
        }
        Map<String, String> settings = services.image().groupConfigs().getOrDefault(group, Map.of());
        List<String> listed = ShareGroupSetting.topics(settings.getOrDefault(ShareGroupSetting.QUEUE_TOPICS.key(), ""));
        String letters = settings.getOrDefault(DeadLetter.TOPIC_SETTING, "").strip();
        if (listed.contains(topic) || letters.isEmpty()) {
            return Optional.empty();
        }
        if (listed.isEmpty() && !passesDenial(topic, letters)) {
            return Optional.empty();
        }
        return check(Right.topic(Operation.WRITE, letters))
                .map(_ -> Failure.of(
                        ErrorCode.TOPIC_DENIED,
                        "topic '" + Printable.text(topic) + "' is no topic of the queue '" + Printable.text(group)
                                + "', and this user may not write to the queue's dead-letter topic:"
                                + " add the topic by 'gokafka queues create NAME --topic TOPIC'"));
    }

    /** Kafka's workers need no right on the dead-letter topic. So without a list of topics, only an ACL that denies counts. */
    private boolean passesDenial(String topic, String letters) {
        return authorizer().isDenied(client, Right.topic(Operation.WRITE, letters))
                && authorizer().has(client, Right.topic(Operation.WRITE, topic));
    }

    private Optional<Failure> check(Right right) {
        return authorizer().check(client, right, request);
    }

    private Authorizer authorizer() {
        return services.kernel().security().authorizer();
    }
}

package io.gokafka.broker.feature.share;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.ListShareStates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Resolves the partitions in a member's request, and checks its permission to read them. One thread at a time. */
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

    /**
     * Throws {@code TOPIC_DENIED}, or reports that the partition does not exist. Without permission, the error does not reveal whether the
     * topic exists.
     */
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

    /**
     * The existing topics of a queue, for a worker that does not subscribe to any.
     *
     * @throws RequestException if there are none, or the worker may not read all of them
     */
    List<UUID> ofQueue() {
        List<String> listed = listedTopics();
        if (listed.isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_GROUP,
                    "queue '" + Printable.text(group) + "' does not exist or lists no topics;"
                            + " create or complete it with 'gokafka queues create NAME --topic TOPIC'");
        }
        listed.forEach(this::checkRight);
        List<UUID> topics = listed.stream()
                .flatMap(name -> services.image().topic(name).stream())
                .map(ClusterImage.Topic::id)
                .toList();
        return topics.isEmpty() ? List.of(services.topic(listed.getFirst()).id()) : topics;
    }

    /** Throws unless the client may still read the group and these topics. */
    void checkMayReceive(List<UUID> topics) {
        Optional<Failure> rejection = client.session()
                .ended()
                .map(why -> Failure.of(ErrorCode.SESSION_ENDED, "the session has ended: " + why))
                .or(() -> check(Right.group(Operation.READ, group)));
        if (rejection.isPresent()) {
            throw rejection.get().toException();
        }
        topics.forEach(id -> services.image().topic(id).ifPresent(topic -> checkRight(topic.name())));
    }

    /** Throws {@code TOPIC_DENIED}. */
    void checkRight(String topic) {
        Optional<Failure> rejection = verdicts.computeIfAbsent(
                topic, _ -> check(Right.topic(Operation.READ, topic)).or(() -> checkDeadLetters(topic)));
        if (rejection.isPresent()) {
            throw rejection.get().toException();
        }
    }

    /** By rejecting records from a topic of its choice, a member could write anything to the group's dead-letter topic. */
    private Optional<Failure> checkDeadLetters(String topic) {
        List<String> listed = listedTopics();
        return listed.isEmpty() || listed.contains(topic) ? Optional.empty() : checkLetters(topic);
    }

    /**
     * For a group without a topic list. Kafka's workers need no permission on the dead-letter topic, so only a deny ACL counts. A denied
     * member may still read the group's existing topics. Blocks; throws {@link RequestException}.
     */
    void checkMayOpen(ShareState.Key key) throws InterruptedException {
        if (letters().isEmpty()
                || !listedTopics().isEmpty()
                || !authorizer().isDenied(client, Right.topic(Operation.WRITE, letters()))) {
            return;
        }
        boolean isKnown = services.calls().askState(group, new ListShareStates(group)).states().stream()
                .anyMatch(state -> state.key().topicId().equals(key.topicId()));
        Optional<Failure> rejection = isKnown
                ? Optional.empty()
                : checkLetters(services.image()
                        .topic(key.topicId())
                        .orElseThrow(() -> ShareServices.unknownTopic(key.topicId()))
                        .name());
        if (rejection.isPresent()) {
            throw rejection.get().toException();
        }
    }

    private Optional<Failure> checkLetters(String topic) {
        if (letters().isEmpty() || authorizer().hasAll(client)) {
            return Optional.empty();
        }
        return check(Right.topic(Operation.WRITE, letters())).map(_ -> foreignTopic(topic, group));
    }

    static Failure foreignTopic(String topic, String group) {
        return Failure.of(
                ErrorCode.TOPIC_DENIED,
                "topic '" + Printable.text(topic) + "' is not part of queue '" + Printable.text(group)
                        + "', and this user is not authorized to write to the queue's dead-letter topic;"
                        + " add the topic with 'gokafka queues create NAME --topic TOPIC'");
    }

    private List<String> listedTopics() {
        return ShareGroupSetting.topics(setting(ShareGroupSetting.QUEUE_TOPICS.key()));
    }

    private String letters() {
        return setting(DeadLetter.TOPIC_SETTING).strip();
    }

    private String setting(String name) {
        return services.image().groupConfigs().getOrDefault(group, Map.of()).getOrDefault(name, "");
    }

    private Optional<Failure> check(Right right) {
        return authorizer().check(client, right, request);
    }

    private Authorizer authorizer() {
        return services.kernel().security().authorizer();
    }
}

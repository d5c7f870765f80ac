package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Deletes topics by name or by ID. */
final class DeleteTopicsApi extends AbstractApi<DeleteTopicsRequestData> {
    /** From this version on, topics can also be specified by ID. */
    private static final short TOPIC_IDS = 6;

    /** From this version on, clients retry a throttled topic. */
    private static final short THROTTLING = 5;

    private final Requests requests;
    private final Quotas quotas;
    private final TopicDirectory topics;

    DeleteTopicsApi(Requests requests, TopicDirectory topics, Quotas quotas) {
        super(ApiKeys.DELETE_TOPICS, 1, TOPIC_IDS);
        this.requests = requests;
        this.quotas = quotas;
        this.topics = topics;
    }

    @Override
    public CompletableFuture<DeleteTopicsResponseData> answer(DeleteTopicsRequestData request, Call call)
            throws InterruptedException {
        MutationThrottle throttle = MutationThrottle.begin(quotas, call, THROTTLING, false);
        List<Doomed> named = call.version() < TOPIC_IDS
                ? request.topicNames().stream().map(topic -> named(topic, call)).toList()
                : request.topics().stream().map(topic -> named(topic, call)).toList();
        Set<String> duplicates = Answers.duplicates(named.stream().flatMap(topic -> topic.name().stream()));
        List<CompletableFuture<DeletableTopicResult>> results = named.stream()
                .distinct()
                .map(topic -> throttle.refusal()
                        .map(why -> throttled(topic, why))
                        .orElseGet(() -> delete(topic, duplicates, request.timeoutMs(), call)))
                .toList();
        return Answers.all(results).thenApply(done -> {
            // Presize the table. Resizing is very slow with unknown IDs, because their results have no name and all
            // collide.
            DeletableTopicResultCollection all = new DeletableTopicResultCollection(done.size() + 1);
            all.addAll(done);
            return new DeleteTopicsResponseData()
                    .setThrottleTimeMs(throttle.millis())
                    .setResponses(all);
        });
    }

    /**
     * A topic to delete.
     *
     * @param name its name, if known
     * @param id its ID if known, otherwise zero
     * @param byId whether the client specified it by ID
     * @param problem what is wrong with how it was specified; usually empty
     */
    private record Doomed(Optional<String> name, Uuid id, boolean byId, Optional<Failure> problem) {}

    private Doomed named(String name, Call call) {
        Uuid id = call.find(topics, name).map(topic -> Uuids.of(topic.id())).orElse(Uuid.ZERO_UUID);
        return new Doomed(Optional.of(name), id, false, Optional.empty());
    }

    private Doomed named(DeleteTopicState topic, Call call) {
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        if (byId == (topic.name() != null)) {
            Failure problem = KafkaErrors.refusal(
                    ErrorCode.INVALID_REQUEST, "specify either a topic name or a topic ID, but not both");
            return new Doomed(Optional.ofNullable(topic.name()), topic.topicId(), byId, Optional.of(problem));
        }
        if (!byId) {
            return named(topic.name(), call);
        }
        Optional<String> name = topics.find(Uuids.of(topic.topicId())).map(TopicDirectory.Topic::name);
        if (name.isPresent() && !call.sees(name.get())) { // the response must not reveal its name
            var _ = call.rights().check(call.context(), Right.topic(Operation.DESCRIBE, name.get()), key().name);
            return new Doomed(
                    Optional.empty(),
                    topic.topicId(),
                    true,
                    Optional.of(Failure.of(
                            ErrorCode.TOPIC_DENIED, "the user has no permissions on the topic with this ID")));
        }
        return new Doomed(
                name,
                topic.topicId(),
                true,
                name.isPresent()
                        ? Optional.empty()
                        : Optional.of(KafkaErrors.refusal(
                                ErrorCode.UNKNOWN_TOPIC_ID, "topic ID " + topic.topicId() + " does not exist")));
    }

    private CompletableFuture<DeletableTopicResult> delete(
            Doomed topic, Set<String> duplicates, int timeoutMillis, Call call) {
        if (topic.problem().isPresent() || topic.name().isEmpty()) {
            Failure problem = topic.problem()
                    .orElseGet(() ->
                            KafkaErrors.refusal(ErrorCode.INVALID_REQUEST, "a topic name or topic ID is required"));
            return CompletableFuture.completedFuture(failed(topic, problem));
        }
        String name = topic.name().orElseThrow();
        if (duplicates.contains(name)) {
            return CompletableFuture.completedFuture(failed(
                    topic,
                    KafkaErrors.refusal(
                            ErrorCode.INVALID_REQUEST, "topic '" + name + "' appears more than once in the request")));
        }
        return Answers.map(
                Answers.within(requests.submit(new DeleteTopic(name, meant(topic)), call.context()), timeoutMillis),
                _ -> result(topic),
                failure -> failed(
                        topic,
                        isMissing(name, failure, call)
                                ? Failure.of(ErrorCode.UNKNOWN_TOPIC, "topic '" + name + "' does not exist")
                                : failure));
    }

    /** As in Kafka, a user who may only describe a topic is told that it does not exist. */
    private boolean isMissing(String name, Failure failure, Call call) {
        return failure.code() == ErrorCode.TOPIC_DENIED
                && call.find(topics, name).isEmpty();
    }

    /** A delete by ID must not affect another topic that has taken over the name in the meantime (KIP-516). */
    private static Optional<UUID> meant(Doomed topic) {
        return topic.byId() ? Optional.of(Uuids.of(topic.id())) : Optional.empty();
    }

    private static DeletableTopicResult result(Doomed topic) {
        return new DeletableTopicResult().setName(topic.name().orElse(null)).setTopicId(topic.id());
    }

    private static CompletableFuture<DeletableTopicResult> throttled(Doomed topic, String why) {
        return CompletableFuture.completedFuture(result(topic)
                .setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code())
                .setErrorMessage(why));
    }

    private static DeletableTopicResult failed(Doomed topic, Failure failure) {
        boolean gone = topic.byId() && failure.code() == ErrorCode.UNKNOWN_TOPIC;
        Errors error = gone ? Errors.UNKNOWN_TOPIC_ID : KafkaErrors.admin(failure.code());
        return result(topic).setErrorCode(error.code()).setErrorMessage(failure.message());
    }
}

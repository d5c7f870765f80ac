package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Requests;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaBrokers;
import io.gokafka.transport.kafka.api.KafkaErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Adds partitions to topics. */
final class CreatePartitionsApi extends AbstractApi<CreatePartitionsRequestData> {
    /** From this version on, clients retry a throttled topic. */
    private static final short THROTTLING = 3;

    private final Requests requests;
    private final Quotas quotas;

    CreatePartitionsApi(Requests requests, Quotas quotas) {
        super(ApiKeys.CREATE_PARTITIONS, 0, 3);
        this.requests = requests;
        this.quotas = quotas;
    }

    @Override
    public CompletableFuture<CreatePartitionsResponseData> answer(CreatePartitionsRequestData request, Call call)
            throws InterruptedException {
        MutationThrottle throttle = MutationThrottle.begin(quotas, call, THROTTLING, request.validateOnly());
        Set<String> duplicates = Answers.duplicates(request.topics().stream().map(CreatePartitionsTopic::name));
        boolean placed = request.topics().stream().anyMatch(topic -> topic.assignments() != null);
        Supplier<KafkaBrokers> brokers = placed ? KafkaBrokers.asking(requests, call) : KafkaBrokers.unasked();
        List<CompletableFuture<CreatePartitionsTopicResult>> results = new ArrayList<>();
        duplicates.forEach(name -> results.add(CompletableFuture.completedFuture(failed(
                name,
                KafkaErrors.refusal(
                        ErrorCode.INVALID_REQUEST, "topic '" + name + "' appears more than once in the request")))));
        request.topics().stream()
                .filter(topic -> !duplicates.contains(topic.name()))
                .forEach(topic -> results.add(throttle.refusal()
                        .map(why -> throttled(topic.name(), why))
                        .orElseGet(() -> create(topic, brokers, request, call))));
        return Answers.all(results)
                .thenApply(done -> new CreatePartitionsResponseData()
                        .setThrottleTimeMs(throttle.millis())
                        .setResults(done));
    }

    private CompletableFuture<CreatePartitionsTopicResult> create(
            CreatePartitionsTopic topic,
            Supplier<KafkaBrokers> brokers,
            CreatePartitionsRequestData request,
            Call call) {
        // As in Kafka, check permissions and the topic before rejecting an empty assignment.
        boolean emptyAssignment =
                topic.assignments() != null && topic.assignments().isEmpty();
        CompletableFuture<CreatePartitions.Result> created = Answers.attempt(
                () -> requests.submit(read(topic, brokers, request.validateOnly() || emptyAssignment), call.context()));
        return Answers.map(
                Answers.within(created, request.timeoutMs()),
                _ -> emptyAssignment
                        ? refuseEmptyAssignment(topic.name())
                        : new CreatePartitionsTopicResult().setName(topic.name()),
                failure -> failed(topic.name(), failure));
    }

    private static CreatePartitionsTopicResult refuseEmptyAssignment(String name) {
        return new CreatePartitionsTopicResult()
                .setName(name)
                .setErrorCode(Errors.INVALID_REPLICA_ASSIGNMENT.code())
                .setErrorMessage(
                        "the assignment is empty; list the replicas for each new partition, or omit the assignment");
    }

    private static CreatePartitions read(
            CreatePartitionsTopic topic, Supplier<KafkaBrokers> brokers, boolean validateOnly) {
        List<CreatePartitionsAssignment> assignments = topic.assignments() == null ? List.of() : topic.assignments();
        return new CreatePartitions(
                topic.name(),
                topic.count(),
                assignments.stream()
                        .map(assignment -> brokers.get().replicas(assignment.brokerIds()))
                        .toList(),
                validateOnly);
    }

    private static CompletableFuture<CreatePartitionsTopicResult> throttled(String name, String why) {
        return CompletableFuture.completedFuture(new CreatePartitionsTopicResult()
                .setName(name)
                .setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code())
                .setErrorMessage(why));
    }

    private static CreatePartitionsTopicResult failed(String name, Failure failure) {
        return new CreatePartitionsTopicResult()
                .setName(name)
                .setErrorCode(KafkaErrors.admin(failure.code()).code())
                .setErrorMessage(failure.message());
    }
}

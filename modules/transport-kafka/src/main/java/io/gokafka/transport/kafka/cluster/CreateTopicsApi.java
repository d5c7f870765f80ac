package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeNewTopicConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Requests;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaBrokers;
import io.gokafka.transport.kafka.api.KafkaErrors;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Creates topics. Each one succeeds or fails independently. */
final class CreateTopicsApi extends AbstractApi<CreateTopicsRequestData> {
    /** From this version on, the response includes the new topics' settings. */
    private static final short SETTINGS = 5;

    /** From this version on, clients retry a throttled topic. */
    private static final short THROTTLING = 6;

    private final Requests requests;
    private final Quotas quotas;

    CreateTopicsApi(Requests requests, Quotas quotas) {
        super(ApiKeys.CREATE_TOPICS, 2, 7);
        this.requests = requests;
        this.quotas = quotas;
    }

    @Override
    public CompletableFuture<CreateTopicsResponseData> answer(CreateTopicsRequestData request, Call call)
            throws InterruptedException {
        MutationThrottle throttle = MutationThrottle.begin(quotas, call, THROTTLING, request.validateOnly());
        Set<String> duplicates = Answers.duplicates(request.topics().stream().map(CreatableTopic::name));
        NewTopics newTopics = newTopics(request, call);
        List<CompletableFuture<CreatableTopicResult>> results = new ArrayList<>();
        duplicates.forEach(name -> results.add(CompletableFuture.completedFuture(failed(
                name,
                KafkaErrors.refusal(
                        ErrorCode.INVALID_REQUEST, "topic '" + name + "' appears more than once in the request")))));
        request.topics().stream()
                .filter(topic -> !duplicates.contains(topic.name()))
                .forEach(topic -> results.add(throttle.refusal()
                        .map(why -> throttled(topic.name(), why))
                        .orElseGet(() -> create(topic, newTopics, request, call))));
        return Answers.all(results)
                .thenApply(created -> new CreateTopicsResponseData()
                        .setThrottleTimeMs(throttle.millis())
                        .setTopics(new CreatableTopicResultCollection(created.iterator())));
    }

    /** The brokers are only needed for manual replica assignments. */
    private NewTopics newTopics(CreateTopicsRequestData request, Call call) throws InterruptedException {
        boolean placed =
                request.topics().stream().anyMatch(topic -> !topic.assignments().isEmpty());
        return new NewTopics(placed ? KafkaBrokers.asking(requests, call) : KafkaBrokers.unasked());
    }

    private CompletableFuture<CreatableTopicResult> create(
            CreatableTopic topic, NewTopics newTopics, CreateTopicsRequestData request, Call call) {
        boolean validateOnly = request.validateOnly();
        CompletableFuture<CreateTopic.Result> created = Answers.within(
                Answers.attempt(() -> requests.submit(newTopics.read(topic, validateOnly), call.context())),
                request.timeoutMs());
        CompletableFuture<CreatableTopicResult> result =
                Answers.map(created, done -> result(done.topic()), failure -> failed(topic.name(), failure));
        return call.version() < SETTINGS
                ? result
                // Switch threads, because submitting a request may block.
                : result.thenComposeAsync(
                        done -> done.errorCode() == Errors.NONE.code()
                                ? withSettings(topic, done, call)
                                : CompletableFuture.completedFuture(done),
                        Thread::startVirtualThread);
    }

    private CompletableFuture<CreatableTopicResult> withSettings(
            CreatableTopic asked, CreatableTopicResult result, Call call) {
        return Answers.map(
                requests.submit(
                        new DescribeNewTopicConfig(
                                result.name(),
                                result.configs().stream()
                                        .filter(config -> asked.configs().find(config.name()) != null)
                                        .collect(Collectors.toMap(
                                                CreatableTopicConfigs::name, CreatableTopicConfigs::value))),
                        call.context()),
                settings -> result.setConfigs(settings.entries().stream()
                        .map(CreateTopicsApi::setting)
                        .toList()),
                failure -> result.setConfigs(null)
                        .setTopicConfigErrorCode(
                                KafkaErrors.admin(failure.code()).code()));
    }

    private static CreatableTopicResult result(Metadata.Topic topic) {
        return new CreatableTopicResult()
                .setName(topic.name())
                .setTopicId(Uuids.of(topic.id()))
                .setNumPartitions(topic.partitions().size())
                .setReplicationFactor(
                        (short) topic.partitions().getFirst().replicas().size())
                .setConfigs(topic.configs().entrySet().stream()
                        .map(CreateTopicsApi::setting)
                        .toList());
    }

    private static CreatableTopicConfigs setting(Map.Entry<String, String> config) {
        return new CreatableTopicConfigs()
                .setName(config.getKey())
                .setValue(config.getValue())
                .setConfigSource(ConfigValues.source(DescribeConfig.Source.TOPIC));
    }

    private static CreatableTopicConfigs setting(DescribeConfig.Entry entry) {
        return new CreatableTopicConfigs()
                .setName(entry.name())
                .setValue(entry.value().orElse(null))
                .setReadOnly(entry.readOnly())
                .setConfigSource(ConfigValues.source(entry.source()));
    }

    private static CompletableFuture<CreatableTopicResult> throttled(String name, String why) {
        return CompletableFuture.completedFuture(new CreatableTopicResult()
                .setName(name)
                .setErrorCode(Errors.THROTTLING_QUOTA_EXCEEDED.code())
                .setErrorMessage(why)
                .setConfigs(null));
    }

    private static CreatableTopicResult failed(String name, Failure failure) {
        return new CreatableTopicResult()
                .setName(name)
                .setErrorCode(KafkaErrors.admin(failure.code()).code())
                .setErrorMessage(failure.message())
                .setConfigs(null);
    }
}

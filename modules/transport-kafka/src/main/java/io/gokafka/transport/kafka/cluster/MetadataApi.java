package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.AuthorizedOperations;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import io.gokafka.transport.kafka.api.KafkaBrokers;
import io.gokafka.transport.kafka.api.KafkaErrors;
import io.gokafka.transport.kafka.api.PartitionView;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopicCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes brokers, topics and partitions. Every client requests this first, and again whenever a leader moves. */
final class MetadataApi extends AbstractApi<MetadataRequestData> {
    /** From this version on, topics can be requested by ID. */
    private static final short TOPIC_IDS = 12;

    /** Topics without a name all collide in the response's hash table, so building it takes quadratic time in their number. */
    private static final int MAX_WITHOUT_NAME = 50_000;

    private final Requests requests;
    private final TopicDirectory directory;

    MetadataApi(Requests requests, TopicDirectory directory) {
        super(ApiKeys.METADATA, 0, 13);
        this.requests = requests;
        this.directory = directory;
    }

    @Override
    public CompletableFuture<MetadataResponseData> answer(MetadataRequestData request, Call call) {
        if (!requests.isOpen()) {
            // Clients treat a response without brokers or partitions as final. A disconnect sends them to another
            // broker.
            return AdminApi.notOpen();
        }
        boolean all = wantsAll(request, call);
        List<MetadataRequestTopic> topics = all ? List.of() : request.topics();
        if (topics.stream().filter(topic -> topic.name() == null).count() > MAX_WITHOUT_NAME) {
            return CompletableFuture.failedFuture(new ConnectionEndException(
                    "the METADATA request specifies more than " + MAX_WITHOUT_NAME + " topics by ID"));
        }
        if (topics.stream().anyMatch(topic -> isMalformed(topic, call))) {
            return CompletableFuture.completedFuture(failed(topics, Errors.INVALID_REQUEST));
        }
        Metadata question = new Metadata(names(topics), all, request.allowAutoTopicCreation(), ids(topics));
        return Answers.map(
                requests.submit(question, call.context()),
                metadata -> {
                    MetadataResponseData response = topics.size() > PortLimits.CHEAP_PARTS
                            ? largeResponse(request, metadata, call)
                            : response(request, metadata, call);
                    if (isBetterAskedElsewhere(response, metadata, call)) {
                        call.hangUp().run();
                    }
                    return response;
                },
                failure -> {
                    if (failure.code() == ErrorCode.SESSION_ENDED) {
                        call.hangUp().run();
                    }
                    return failed(topics, KafkaErrors.metadata(failure.code()));
                });
    }

    /**
     * A client asks any broker that it is already connected to, so an isolated broker would keep telling it that the leaders are unknown.
     * Such a broker is of no use to the client if it leads none of the requested partitions.
     */
    private static boolean isBetterAskedElsewhere(MetadataResponseData response, Metadata.Result metadata, Call call) {
        return !response.topics().isEmpty()
                && response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.leaderId() == KafkaBrokers.NONE)
                && KafkaBrokers.of(metadata, call).isOutOfTouch();
    }

    private static boolean wantsAll(MetadataRequestData request, Call call) {
        return request.topics() == null
                || (call.version() == 0 && request.topics().isEmpty());
    }

    private static boolean isMalformed(MetadataRequestTopic topic, Call call) {
        return hasId(topic) ? call.version() < TOPIC_IDS : topic.name() == null;
    }

    private static boolean hasId(MetadataRequestTopic topic) {
        return !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private static List<String> names(List<MetadataRequestTopic> topics) {
        return topics.stream()
                .filter(topic -> !hasId(topic))
                .map(MetadataRequestTopic::name)
                .distinct()
                .toList();
    }

    private static List<UUID> ids(List<MetadataRequestTopic> topics) {
        return topics.stream()
                .filter(MetadataApi::hasId)
                .map(topic -> Uuids.of(topic.topicId()))
                .distinct()
                .toList();
    }

    /** Names with equal hash codes make building a response take quadratic time. The request's own thread waits here. */
    private MetadataResponseData largeResponse(MetadataRequestData request, Metadata.Result metadata, Call call) {
        try {
            return CpuThreads.REQUESTS.call(
                    List.of(call.context().session().user()), () -> response(request, metadata, call));
        } catch (RequestException e) {
            throw new ConnectionEndException(String.valueOf(e.getMessage()));
        }
    }

    private MetadataResponseData response(MetadataRequestData request, Metadata.Result metadata, Call call) {
        KafkaBrokers brokers = KafkaBrokers.of(metadata, call);
        int topics = metadata.topics().size()
                + metadata.failures().size()
                + metadata.failuresById().size();
        MetadataResponseData response = new MetadataResponseData()
                .setTopics(tableFor(topics))
                .setClusterId(metadata.clusterId())
                .setControllerId(brokers.controller())
                .setClusterAuthorizedOperations(
                        AuthorizedOperations.cluster(request.includeClusterAuthorizedOperations(), call));
        brokers.advised()
                .forEach(node -> response.brokers()
                        .add(new MetadataResponseBroker()
                                .setNodeId(node.id())
                                .setHost(node.address().host())
                                .setPort(node.address().port())
                                .setRack(node.rack())));
        boolean asked = request.includeTopicAuthorizedOperations();
        metadata.topics()
                .forEach(topic -> response.topics()
                        .add(topic(topic, brokers)
                                .setTopicAuthorizedOperations(AuthorizedOperations.topic(asked, topic.name(), call))));
        metadata.failures().forEach((name, failure) -> response.topics().add(failed(name, failure)));
        metadata.failuresById()
                .forEach((id, failure) ->
                        response.topics().add(failed(null, failure).setTopicId(Uuids.of(id))));
        return response;
    }

    /** A presized table. Resizing is very slow for names that are ordered by hash code, and for topics without a name. */
    private static MetadataResponseTopicCollection tableFor(int topics) {
        return new MetadataResponseTopicCollection(topics + 1);
    }

    private MetadataResponseTopic topic(Metadata.Topic topic, KafkaBrokers brokers) {
        return new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(Uuids.of(topic.id()))
                .setIsInternal(TopicNames.isInternal(topic.name()))
                .setPartitions(topic.partitions().stream()
                        .map(partition -> partition(
                                brokers.view(partition), directory.mayAdvertiseTerm(topic.id(), partition.term())))
                        .toList());
    }

    private static MetadataResponsePartition partition(PartitionView view, boolean hasEpoch) {
        return new MetadataResponsePartition()
                .setErrorCode(view.error().code())
                .setPartitionIndex(view.index())
                .setLeaderId(view.leader())
                .setLeaderEpoch(hasEpoch ? view.epoch() : -1)
                .setReplicaNodes(view.replicas())
                .setIsrNodes(view.inSync())
                .setOfflineReplicas(view.offline());
    }

    private static MetadataResponseTopic failed(@Nullable String name, Failure failure) {
        return new MetadataResponseTopic()
                .setName(name)
                .setErrorCode(KafkaErrors.metadata(failure.code()).code())
                .setIsInternal(name != null && TopicNames.isInternal(name));
    }

    /** An error response. It lists no brokers, so clients keep their current metadata and retry. */
    private static MetadataResponseData failed(List<MetadataRequestTopic> topics, Errors error) {
        MetadataResponseData response =
                new MetadataResponseData().setErrorCode(error.code()).setTopics(tableFor(topics.size()));
        topics.forEach(topic -> response.topics()
                .add(new MetadataResponseTopic()
                        .setName(topic.name() == null ? "" : topic.name())
                        .setTopicId(topic.topicId())
                        .setErrorCode(error.code())));
        return response;
    }
}

package io.gokafka.transport.kafka.log;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Appends one batch per partition. Batches are submitted to the broker in request order, on the connection's thread, so that a producer's
 * batches reach the log in the order it sent them.
 */
final class ProduceApi extends AbstractApi<ProduceRequestData> {
    /** From this version on, topics are identified by ID (KIP-516). */
    private static final short IDS_SINCE = 13;

    /**
     * Rejected partitions never block the connection's thread, so a request with very many would hog a virtual thread carrier that Raft
     * needs.
     */
    private static final int PARTITIONS_BETWEEN_YIELDS = 256;

    private final Requests requests;
    private final TopicDirectory topics;

    ProduceApi(Requests requests, TopicDirectory topics) {
        super(ApiKeys.PRODUCE, 3, 13);
        this.requests = requests;
        this.topics = topics;
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean isAnswered(ProduceRequestData request) {
        return request.acks() != 0;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // yielding frees the carrier for another virtual thread
    public CompletableFuture<ProduceResponseData> answer(ProduceRequestData request, Call call) {
        ProduceResponseData result = new ProduceResponseData();
        List<ProduceOutcome> outcomes = new ArrayList<>();
        boolean knowsTopics = requests.isOpen();
        for (TopicProduceData topic : request.topicData()) {
            Optional<TopicDirectory.Topic> known = find(topic, call);
            String name = known.map(TopicDirectory.Topic::name).orElse("");
            TopicProduceResponse response =
                    new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            result.responses().mustAdd(response);
            for (PartitionProduceData partition : topic.partitionData()) {
                CompletableFuture<Produce.Result> appended =
                        knowsTopics ? append(request, topic, known, partition, call) : notOpen();
                outcomes.add(new ProduceOutcome(response, name, partition.index(), appended));
                if (outcomes.size() % PARTITIONS_BETWEEN_YIELDS == 0) {
                    Thread.yield();
                }
            }
        }
        CompletableFuture<ProduceResponseData> answer = ProduceAnswer.of(result, outcomes, call, requests, topics);
        return isAnswered(request) ? answer : answer.thenApply(ProduceApi::endIfFailed);
    }

    /** A starting broker knows no topics yet, and franz-go fails a batch after several unknown-topic errors. */
    private static CompletableFuture<Produce.Result> notOpen() {
        return CompletableFuture.failedFuture(new RefusedBatchException(
                Errors.NOT_LEADER_OR_FOLLOWER, "the broker is starting or stopping; retry, or use another broker"));
    }

    private Optional<TopicDirectory.Topic> find(TopicProduceData topic, Call call) {
        return call.version() >= IDS_SINCE
                ? call.find(topics, Uuids.of(topic.topicId()))
                : call.find(topics, topic.name());
    }

    private CompletableFuture<Produce.Result> append(
            ProduceRequestData request,
            TopicProduceData topic,
            Optional<TopicDirectory.Topic> known,
            PartitionProduceData partition,
            Call call) {
        try {
            checkRequest(request);
            String name = existing(topic, known, partition.index());
            RecordBatch batch = ProducedBatch.of(partition.records(), call.version());
            Produce produce = new Produce(
                    name,
                    call.version() < IDS_SINCE ? Optional.empty() : Optional.of(Uuids.of(topic.topicId())),
                    partition.index(),
                    acks(request),
                    batch,
                    Answers.timeout(request.timeoutMs()),
                    ProducedBatch.transaction(batch, request.transactionalId(), call.version()));
            return requests.submit(produce, call.context());
        } catch (RefusedBatchException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static void checkRequest(ProduceRequestData request) {
        if (request.acks() < -1 || request.acks() > 1) {
            throw new RefusedBatchException(
                    Errors.INVALID_REQUIRED_ACKS, "acks must be -1 (all), 0 or 1, not " + request.acks());
        }
    }

    /** Returns the name of an existing topic. Topics are auto-created by Metadata requests, not here. */
    private static String existing(TopicProduceData topic, Optional<TopicDirectory.Topic> known, int partition) {
        if (known.isEmpty()) {
            throw topic.name().isEmpty()
                    ? new RefusedBatchException(
                            Errors.UNKNOWN_TOPIC_ID, "topic ID " + topic.topicId() + " does not exist")
                    : new RefusedBatchException(
                            Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic '" + topic.name() + "' does not exist");
        }
        if (partition < 0 || partition >= known.get().partitions()) {
            throw new RefusedBatchException(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "partition " + partition + " of topic '" + known.get().name() + "' does not exist");
        }
        return known.get().name();
    }

    private static Acks acks(ProduceRequestData request) {
        return switch (request.acks()) {
            case 0 -> Acks.NONE;
            case 1 -> Acks.LEADER;
            default -> Acks.ALL;
        };
    }

    /** The client expects no response, so an error is signaled by closing the connection, which makes it look up the leader again. */
    private static ProduceResponseData endIfFailed(ProduceResponseData answer) {
        boolean failed = answer.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .anyMatch(partition -> partition.errorCode() != Errors.NONE.code());
        if (failed) {
            throw new ConnectionEndException("a produce request with acks=0 failed");
        }
        return answer;
    }
}

package io.gokafka.transport.kafka.group;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Commits a group's offsets as part of a transaction. They only take effect if the transaction commits. */
final class TxnOffsetCommitApi extends AbstractApi<TxnOffsetCommitRequestData> {
    /** From this version on, this request itself adds the offsets to the transaction (KIP-890). */
    private static final short JOINS = 5;

    /** From this version on, topics are identified by ID. */
    private static final short TOPIC_IDS = 6;

    private final Requests requests;
    private final TopicDirectory topics;

    TxnOffsetCommitApi(Requests requests, TopicDirectory topics) {
        super(ApiKeys.TXN_OFFSET_COMMIT, 0, TOPIC_IDS);
        this.requests = requests;
        this.topics = topics;
    }

    @Override
    public CompletableFuture<TxnOffsetCommitResponseData> answer(TxnOffsetCommitRequestData request, Call call) {
        WantedOffsets wanted = new WantedOffsets(requests.isOpen());
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        request.topics().forEach(topic -> response.topics().add(add(topic, wanted, call)));
        if (call.version() >= TOPIC_IDS
                && request.topics().stream()
                        .anyMatch(
                                topic -> topics.find(Uuids.of(topic.topicId())).isEmpty())
                && call.rights().has(call.context(), Right.transaction(Operation.WRITE, request.transactionalId()))) {
            call.hangUp().run(); // only a disconnect makes the Java producer refresh metadata and learn the new ID
        }
        if (wanted.offsets().isEmpty()) {
            return CompletableFuture.completedFuture(response);
        }
        Optional<CommitOffsets.Member> member = WantedOffsets.member(
                request.memberId(), request.generationIdOrMemberEpoch(), request.groupInstanceId());
        CommitOffsets commit = new CommitOffsets(
                request.groupId(),
                member,
                wanted.offsets(),
                Optional.of(new CommitOffsets.InTransaction(
                        new TransactionRef(request.transactionalId(), call.version() >= JOINS),
                        new ProducerIdentity(request.producerId(), request.producerEpoch()))));
        return wanted.commit(
                requests, commit, call, code -> GroupErrors.ofTransactionalCommit(code, call.version()), response);
    }

    private TxnOffsetCommitResponseTopic add(TxnOffsetCommitRequestTopic topic, WantedOffsets wanted, Call call) {
        boolean byName = call.version() < TOPIC_IDS;
        Optional<TopicDirectory.Topic> found =
                byName ? call.find(topics, topic.name()) : call.find(topics, Uuids.of(topic.topicId()));
        // After UNKNOWN_TOPIC_ID, the 4.4 Java client retries with the same ID forever, and cannot even abort.
        Errors unknown = byName ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.TRANSACTION_ABORTABLE;
        List<TxnOffsetCommitResponsePartition> answers = new ArrayList<>();
        topic.partitions().forEach(partition -> {
            TxnOffsetCommitResponsePartition answer =
                    new TxnOffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
            answers.add(answer);
            wanted.add(
                    found,
                    unknown,
                    new WantedOffsets.Wanted(
                            partition.partitionIndex(),
                            partition.committedOffset(),
                            partition.committedLeaderEpoch(),
                            partition.committedMetadata()),
                    error -> answer.setErrorCode(error.code()));
        });
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(answers);
    }
}

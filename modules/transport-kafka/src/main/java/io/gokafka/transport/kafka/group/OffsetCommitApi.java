package io.gokafka.transport.kafka.group;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Commits a group's offsets. A nonexistent partition is rejected individually, and the rest are stored. As in Kafka, the retention time
 * that old clients send is ignored in favor of the broker's.
 */
final class OffsetCommitApi extends AbstractApi<OffsetCommitRequestData> {
    /** From this version on, consumer group members (KIP-848) commit through this API. */
    private static final short MEMBER_EPOCHS = 9;

    /** From this version on, topics are identified by ID. */
    private static final short TOPIC_IDS = 10;

    private final Requests requests;
    private final TopicDirectory topics;

    OffsetCommitApi(Requests requests, TopicDirectory topics) {
        super(ApiKeys.OFFSET_COMMIT, 2, TOPIC_IDS);
        this.requests = requests;
        this.topics = topics;
    }

    @Override
    public CompletableFuture<OffsetCommitResponseData> answer(OffsetCommitRequestData request, Call call) {
        Optional<CommitOffsets.Member> member = WantedOffsets.member(
                request.memberId(), request.generationIdOrMemberEpoch(), request.groupInstanceId());
        WantedOffsets wanted = new WantedOffsets(requests.isOpen());
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            Optional<TopicDirectory.Topic> found = call.version() < TOPIC_IDS
                    ? call.find(topics, topic.name())
                    : call.find(topics, Uuids.of(topic.topicId()));
            response.topics().add(add(topic, found, wanted, call));
        }
        if (wanted.offsets().isEmpty()) {
            return CompletableFuture.completedFuture(response);
        }
        CommitOffsets commit = new CommitOffsets(request.groupId(), member, wanted.offsets());
        return wanted.commit(requests, commit, call, code -> error(code, call.version()), response);
    }

    /** Clients on earlier versions do not know about member epochs, so they get the same errors as from Kafka. */
    private static Errors error(ErrorCode code, short version) {
        if (code == ErrorCode.UNKNOWN_GROUP && version >= MEMBER_EPOCHS) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        return code == ErrorCode.STALE_MEMBER_EPOCH && version < MEMBER_EPOCHS
                ? Errors.UNSUPPORTED_VERSION
                : GroupErrors.ofCommit(code);
    }

    private OffsetCommitResponseTopic add(
            OffsetCommitRequestTopic topic, Optional<TopicDirectory.Topic> found, WantedOffsets wanted, Call call) {
        boolean byName = call.version() < TOPIC_IDS;
        Errors unknown = byName ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.UNKNOWN_TOPIC_ID;
        List<OffsetCommitResponsePartition> answers = new ArrayList<>();
        topic.partitions().forEach(partition -> {
            OffsetCommitResponsePartition answer =
                    new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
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
        return new OffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(answers);
    }
}

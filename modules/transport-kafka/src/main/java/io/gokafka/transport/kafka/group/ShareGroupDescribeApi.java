package io.gokafka.transport.kafka.group;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.AbstractApi;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Describes share groups. */
final class ShareGroupDescribeApi extends AbstractApi<ShareGroupDescribeRequestData> {
    private final GroupDescriptions<DescribedGroup> descriptions;
    private final TopicDirectory topics;

    ShareGroupDescribeApi(Requests requests, TopicDirectory topics) {
        super(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1);
        this.descriptions =
                new GroupDescriptions<>(requests, GroupType.SHARE, this::group, ShareGroupDescribeApi::failed);
        this.topics = topics;
    }

    @Override
    public CompletableFuture<ShareGroupDescribeResponseData> answer(ShareGroupDescribeRequestData request, Call call) {
        return descriptions
                .of(request.groupIds(), request.includeAuthorizedOperations(), call)
                .thenApply(groups -> new ShareGroupDescribeResponseData().setGroups(groups));
    }

    private DescribedGroup group(DescribeGroup.Result group, int operations) {
        return new DescribedGroup()
                .setGroupId(group.name())
                .setGroupState(GroupNames.of(group.state()))
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.epoch())
                .setAssignorName(group.protocol())
                .setAuthorizedOperations(operations)
                .setMembers(group.members().stream().map(this::member).toList());
    }

    private Member member(DescribeGroup.Member member) {
        Assignment assignment = new Assignment();
        TopicGroups.of(member.assigned())
                .forEach((name, numbers) -> topics.find(name)
                        .ifPresent(topic -> assignment
                                .topicPartitions()
                                .add(new TopicPartitions()
                                        .setTopicId(Uuids.of(topic.id()))
                                        .setTopicName(name)
                                        .setPartitions(numbers))));
        return new Member()
                .setMemberId(member.id())
                .setRackId(member.more().rack().orElse(null))
                .setMemberEpoch(member.epoch())
                .setClientId(member.clientId())
                .setClientHost(MemberHost.of(member.remote()))
                .setSubscribedTopicNames(member.topics())
                .setAssignment(assignment);
    }

    private static DescribedGroup failed(String group, Errors error, String message) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code()).setErrorMessage(message);
    }
}

package io.gokafka.transport.kafka.group;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.AuthorizedOperations;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import io.gokafka.transport.kafka.api.Uuids;
import java.util.List;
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
final class ShareGroupDescribeApi implements Api<ShareGroupDescribeRequestData> {
    private final Requests requests;
    private final TopicDirectory topics;

    ShareGroupDescribeApi(Requests requests, TopicDirectory topics) {
        this.requests = requests;
        this.topics = topics;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.SHARE_GROUP_DESCRIBE;
    }

    @Override
    public short oldest() {
        return 1;
    }

    @Override
    public short newest() {
        return 1;
    }

    @Override
    public CompletableFuture<ShareGroupDescribeResponseData> answer(ShareGroupDescribeRequestData request, Call call) {

        boolean asked = request.includeAuthorizedOperations();
        List<CompletableFuture<DescribedGroup>> groups = request.groupIds().stream()
                .map(group -> describe(group, AuthorizedOperations.group(asked, group, call), call))
                .toList();
        return Answers.all(groups).thenApply(done -> new ShareGroupDescribeResponseData().setGroups(done));
    }

    private CompletableFuture<DescribedGroup> describe(String group, int operations, Call call) {
        if (group.isEmpty()) {
            return CompletableFuture.completedFuture(failed(group, Errors.INVALID_GROUP_ID, "the group has no name"));
        }
        return Answers.map(
                requests.submit(new DescribeGroup(group), call.context()),
                found -> found.type() == GroupType.SHARE
                        ? group(found).setAuthorizedOperations(operations)
                        : failed(
                                group,
                                Errors.GROUP_ID_NOT_FOUND,
                                "group '" + group + "' is not a share group, but a consumer group"),
                failure -> failed(group, KafkaErrors.coordinator(failure.code()), failure.message()));
    }

    private DescribedGroup group(DescribeGroup.Result group) {
        return new DescribedGroup()
                .setGroupId(group.name())
                .setGroupState(GroupNames.of(group.state()))
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.epoch())
                .setAssignorName(group.protocol())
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

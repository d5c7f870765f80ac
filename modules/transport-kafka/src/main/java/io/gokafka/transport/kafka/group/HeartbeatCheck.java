package io.gokafka.transport.kafka.group;

import io.gokafka.api.request.GroupHeartbeat;
import java.util.Optional;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.jspecify.annotations.Nullable;

/** Checks that a heartbeat has the fields required for its kind. Validating their values is left to the coordinator. */
final class HeartbeatCheck {
    /** In earlier versions, the broker assigns member IDs. */
    private static final short OWN_MEMBER_ID = 1;

    private static final int NOT_SET = -1;

    private HeartbeatCheck() {}

    /** What is wrong with the request; empty if it is valid. */
    static Optional<String> problem(ConsumerGroupHeartbeatRequestData request, short version) {
        boolean joins = request.memberEpoch() == GroupHeartbeat.JOIN;
        if (request.groupId().isEmpty()) {
            return Optional.of("the group ID must not be empty");
        }
        if (request.memberId().isEmpty() && (!joins || version >= OWN_MEMBER_ID)) {
            return Optional.of("the member ID must not be empty");
        }
        if (isEmpty(request.instanceId()) || isEmpty(request.rackId())) {
            return Optional.of("the instance ID and rack ID must not be empty: omit them instead");
        }
        return joins ? joining(request) : going(request);
    }

    private static Optional<String> joining(ConsumerGroupHeartbeatRequestData request) {
        if (request.rebalanceTimeoutMs() == NOT_SET) {
            return Optional.of("a joining member must specify its rebalance timeout");
        }
        if (request.topicPartitions() == null || !request.topicPartitions().isEmpty()) {
            return Optional.of("a joining member must send an empty list of owned partitions");
        }
        if (request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null) {
            return Optional.of("a joining member must specify the topics it subscribes to");
        }
        return Optional.empty();
    }

    private static Optional<String> going(ConsumerGroupHeartbeatRequestData request) {
        if (request.memberEpoch() < GroupHeartbeat.LEAVE_TEMPORARILY) {
            return Optional.of("invalid member epoch " + request.memberEpoch());
        }
        if (request.memberEpoch() == GroupHeartbeat.LEAVE_TEMPORARILY && request.instanceId() == null) {
            return Optional.of("only a static member (one with an instance ID) can leave temporarily");
        }
        return Optional.empty();
    }

    private static boolean isEmpty(@Nullable String text) {
        return text != null && text.isEmpty();
    }
}

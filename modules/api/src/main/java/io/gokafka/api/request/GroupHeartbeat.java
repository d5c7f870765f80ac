package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Joins, stays in or leaves a consumer group (KIP-848). The coordinator assigns the partitions, and gives one to its new owner only after
 * the previous owner confirms that it has revoked it.
 *
 * @param group the group
 * @param memberId a unique ID that the member chooses and keeps for its lifetime
 * @param memberEpoch 0 to join, -1 to leave, -2 to leave temporarily; otherwise the epoch from the last response
 * @param rebalanceTimeout how long the member may take to revoke partitions; used only when joining
 * @param topics the complete subscription; required when joining unless there is a pattern, and empty if unchanged
 * @param owned all partitions that the member currently owns; required when joining, and empty if unchanged
 * @param extras optional fields that most members do not need
 */
public record GroupHeartbeat(
        String group,
        String memberId,
        int memberEpoch,
        Duration rebalanceTimeout,
        Optional<List<String>> topics,
        Optional<List<TopicPartition>> owned,
        Extras extras)
        implements Request<GroupHeartbeat.Result> {
    /** The epoch with which a member joins. */
    public static final int JOIN = 0;

    /** The epoch with which a member leaves. */
    public static final int LEAVE = -1;

    /** The epoch with which a static member leaves temporarily. Its partitions are not reassigned unless its session times out. */
    public static final int LEAVE_TEMPORARILY = -2;

    /** A heartbeat without the optional member details. */
    public GroupHeartbeat(
            String group,
            String memberId,
            int memberEpoch,
            Duration rebalanceTimeout,
            Optional<List<String>> topics,
            Optional<List<TopicPartition>> owned) {
        this(group, memberId, memberEpoch, rebalanceTimeout, topics, owned, Extras.NONE);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * Optional fields, each of which is empty if absent or unchanged.
     *
     * @param instanceId the instance ID of a static member (KIP-345)
     * @param rack the member's rack
     * @param topicPattern a regular expression that must match a topic's whole name, in RE2/J syntax ({@link java.util.regex} without
     *     lookaround and backreferences); an empty string removes the pattern
     * @param assignor the server-side assignor: {@code uniform} or {@code range}
     */
    public record Extras(
            Optional<String> instanceId,
            Optional<String> rack,
            Optional<String> topicPattern,
            Optional<String> assignor) {
        /** No optional fields. */
        public static final Extras NONE =
                new Extras(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * The coordinator's instructions for the member.
     *
     * @param memberEpoch its new epoch
     * @param heartbeatInterval the maximum time until its next heartbeat
     * @param assignment all partitions that it may own now; empty if unchanged
     */
    public record Result(int memberEpoch, Duration heartbeatInterval, Optional<List<TopicPartition>> assignment)
            implements Response {}
}

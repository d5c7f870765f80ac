package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Joins, stays in or leaves a share group (KIP-932). Several members may share a partition, so a member applies a new assignment
 * immediately. The request is idempotent.
 *
 * <p>After {@code UNKNOWN_MEMBER} or {@code FENCED_MEMBER_EPOCH}, the member must rejoin. {@code GROUP_FULL} rejects a new member, and
 * {@code UNKNOWN_GROUP} means that the name belongs to a consumer group.
 *
 * @param group the group
 * @param memberId a unique ID that the member chooses and keeps for its lifetime
 * @param memberEpoch {@link #JOIN}, {@link #LEAVE}, or the epoch from the last response
 * @param topics the complete subscription; required when joining, and empty if unchanged
 * @param rack the member's rack, for information only; empty if unknown or unchanged
 */
public record ShareGroupHeartbeat(
        String group, String memberId, int memberEpoch, Optional<List<String>> topics, Optional<String> rack)
        implements Request<ShareGroupHeartbeat.Result> {
    /** The epoch with which a member joins. */
    public static final int JOIN = 0;

    /** The epoch with which a member leaves. */
    public static final int LEAVE = -1;

    public ShareGroupHeartbeat {
        topics = topics.map(List::copyOf);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The coordinator's instructions for the member.
     *
     * @param memberEpoch its new epoch
     * @param heartbeatInterval the maximum time until its next heartbeat
     * @param assignment all partitions that it should fetch from; empty if unchanged
     */
    public record Result(int memberEpoch, Duration heartbeatInterval, Optional<List<TopicPartition>> assignment)
            implements Response {}
}

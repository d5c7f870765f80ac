package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Joins a share group, stays in it, or leaves it (KIP-932). Several members may have the same partition, so a member follows a new assignment
 * at once. The request may be repeated.
 *
 * <p>Errors: after {@code UNKNOWN_MEMBER} or {@code FENCED_MEMBER_EPOCH} the member joins again. {@code GROUP_FULL} refuses a new member.
 * {@code UNKNOWN_GROUP} says that the name belongs to a consumer group. {@code UNSUPPORTED} says that the cluster's feature level is too low.
 *
 * @param group the group
 * @param memberId chosen by the member, unique, and the same for the member's life
 * @param memberEpoch {@link #JOIN}, {@link #LEAVE}, or the epoch of the last answer
 * @param topics all topics that the member subscribes to; required for joining, absent when unchanged
 * @param rack the member's rack, for people; absent when unknown or unchanged
 */
public record ShareGroupHeartbeat(
        String group, String memberId, int memberEpoch, Optional<List<String>> topics, Optional<String> rack)
        implements Request<ShareGroupHeartbeat.Result> {
    /** The epoch of a member that joins. */
    public static final int JOIN = 0;

    /** The epoch of a member that leaves. */
    public static final int LEAVE = -1;

    public ShareGroupHeartbeat {
        topics = topics.map(List::copyOf);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * What the member has to do.
     *
     * @param memberEpoch the member's epoch from now on
     * @param heartbeatInterval the longest time until the next heartbeat
     * @param assignment all partitions that the member fetches from; absent when unchanged
     */
    public record Result(int memberEpoch, Duration heartbeatInterval, Optional<List<TopicPartition>> assignment)
            implements Response {}
}

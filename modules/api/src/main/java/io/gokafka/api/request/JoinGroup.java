package io.gokafka.api.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Joins a classic group, or rejoins it during a rebalance. The response is sent once all members have joined or the rebalance times out,
 * and tells one of them to compute the assignment ({@link SyncGroup}).
 *
 * @param group the group
 * @param memberId the ID that the coordinator assigned; empty on the first join
 * @param instanceId the instance ID of a static member (KIP-345)
 * @param memberIdRequired whether a first join only returns an ID, with which the member must join again (KIP-394)
 * @param sessionTimeout how long the member may be silent before it is removed
 * @param rebalanceTimeout how long the others wait for it in a rebalance
 * @param protocolType the protocol type, such as {@code consumer}, which must be the same for all members
 * @param protocols the protocols that it supports, in order of preference; the group picks one that all members support
 * @param reason a human-readable reason for joining; may be empty
 * @see <a href="https://kafka.apache.org/protocol#The_Messages_JoinGroup">JoinGroup</a>
 */
public record JoinGroup(
        String group,
        String memberId,
        Optional<String> instanceId,
        boolean memberIdRequired,
        Duration sessionTimeout,
        Duration rebalanceTimeout,
        String protocolType,
        List<Protocol> protocols,
        String reason)
        implements Request<JoinGroup.Result> {
    public JoinGroup {
        protocols = List.copyOf(protocols);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * A protocol that a member supports.
     *
     * @param name its name, such as that of an assignor
     * @param metadata passed on to the group leader, and opaque to brokers. It is not copied, so do not modify it
     */
    public record Protocol(String name, byte[] metadata) {}

    /** The outcome of the join. */
    public sealed interface Result extends Response {}

    /**
     * The member must join again with this ID.
     *
     * @param memberId its assigned ID
     */
    public record MemberIdRequired(String memberId) implements Result {}

    /**
     * The member has joined.
     *
     * @param generation increases with each rebalance
     * @param protocolType the group's protocol type
     * @param protocol the selected protocol
     * @param leader the ID of the member that computes the assignment; empty if the coordinator does
     * @param skipAssignment whether the leader can skip the assignment because nothing has changed (KIP-814)
     * @param memberId the member's own ID
     * @param members all members if this is the leader; otherwise empty
     */
    public record Joined(
            int generation,
            String protocolType,
            String protocol,
            String leader,
            boolean skipAssignment,
            String memberId,
            List<Member> members)
            implements Result {
        public Joined {
            members = List.copyOf(members);
        }
    }

    /**
     * A member, as the group leader sees it.
     *
     * @param id its ID
     * @param instanceId its instance ID, if it is a static member
     * @param metadata its subscription for the selected protocol
     */
    public record Member(String id, Optional<String> instanceId, byte[] metadata) {}
}

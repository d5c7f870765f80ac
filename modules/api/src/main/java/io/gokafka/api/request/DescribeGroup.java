package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * Describes a group.
 *
 * @param group the group
 */
public record DescribeGroup(String group) implements Request<DescribeGroup.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The group.
     *
     * @param name its name
     * @param state its state
     * @param epoch increases when its members or their subscriptions change; for a classic group, the generation
     * @param members its members, sorted by ID
     * @param type its group protocol
     * @param protocolType the members' protocol type, usually {@code consumer}; empty if it has never had a member
     * @param protocol the assignor in use; empty if there is none
     */
    public record Result(
            String name,
            GroupState state,
            int epoch,
            List<Member> members,
            GroupType type,
            String protocolType,
            String protocol)
            implements Response {
        public Result {
            members = List.copyOf(members);
        }
    }

    /**
     * A member.
     *
     * @param id its member ID
     * @param clientId its client ID
     * @param remote its address
     * @param epoch the group epoch that it has reached
     * @param topics the topics that it subscribes to
     * @param assigned its current assignment
     * @param more details that only some members have
     */
    public record Member(
            String id,
            String clientId,
            String remote,
            int epoch,
            List<String> topics,
            List<TopicPartition> assigned,
            Details more) {
        public Member {
            topics = List.copyOf(topics);
            assigned = List.copyOf(assigned);
        }
    }

    /**
     * Details that only some members have.
     *
     * @param instanceId the instance ID of a static member (KIP-345)
     * @param rack its rack
     * @param topicPattern the regular expression that it subscribes with
     * @param target its target assignment, under server-side assignment
     * @param classic its subscription and assignment under the classic protocol
     */
    public record Details(
            Optional<String> instanceId,
            Optional<String> rack,
            Optional<String> topicPattern,
            List<TopicPartition> target,
            Optional<Classic> classic) {
        /** No details. */
        public static final Details NONE =
                new Details(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty());

        public Details {
            target = List.copyOf(target);
        }
    }

    /**
     * A classic member's subscription and assignment, which are opaque to brokers. The arrays are not copied, so do not modify them.
     *
     * @param metadata its subscription for the protocol in use
     * @param assignment what the group leader assigned to it
     */
    public record Classic(byte[] metadata, byte[] assignment) {}
}

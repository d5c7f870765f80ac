package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.consumer.MembershipDecisions;
import io.gokafka.broker.feature.group.consumer.StaticMembers;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.Member;
import java.util.Collection;
import java.util.Optional;

/**
 * Checks who may commit and fetch a group's offsets. Rejects a request by throwing {@link RequestException}.
 *
 * @param classic knows the members of classic groups
 */
record CommitChecks(ClassicCoordinator classic) {
    /** Accepts a current member or, while the group is empty, any client that does not claim to be a member. */
    void checkCommit(Group group, Optional<CommitOffsets.Member> by, Collection<TopicPartition> partitions) {
        ShareDecisions.rejectIfShare(group, ErrorCode.UNKNOWN_GROUP);
        if (!group.members().isEmpty()) {
            CommitOffsets.Member member = by.orElseThrow(() -> notEmpty(group));
            checkEpoch(group, member, partitions);
        } else if (classic.current(group).isPresent()) {
            classic.checkCommit(group, by, false);
        } else {
            checkNobody(group, by);
        }
    }

    /**
     * Like {@link #checkCommit}, but accepts a request without a member even if the group has members, because older Kafka clients send
     * none (KIP-447). The producer epoch fences zombies instead.
     */
    void checkInTransaction(Group group, Optional<CommitOffsets.Member> by, Collection<TopicPartition> partitions) {
        ShareDecisions.rejectIfShare(group, ErrorCode.UNKNOWN_GROUP);
        if (by.isEmpty()) {
            return;
        }
        if (group.members().isEmpty() && classic.current(group).isPresent()) {
            classic.checkCommit(group, by, true);
        } else {
            checkCommit(group, by, partitions);
        }
    }

    /** Accepts any client, but one that claims to be a member must be a current one. */
    static void checkFetch(Group group, Optional<CommitOffsets.Member> by) {
        if (by.isEmpty() || group.isAbsent() || group.classic().isPresent()) {
            return;
        }
        CommitOffsets.Member claimed = by.get();
        Member member = member(group, claimed);
        if (claimed.epoch() != member.epoch()) {
            throw outdated(group, claimed, member);
        }
    }

    /** Throws {@code GROUP_NOT_EMPTY} if the group has members of any protocol. */
    void checkNoMembers(Group group) {
        if (hasMembers(group)) {
            throw notEmpty(group);
        }
    }

    /** Whether the group has members of any protocol, including those that are not stored yet. */
    boolean hasMembers(Group group) {
        return !group.members().isEmpty()
                || classic.current(group).filter(g -> !g.members().isEmpty()).isPresent();
    }

    /**
     * The member's epoch may advance while a commit is in flight, so an older epoch is accepted for partitions that the member has held
     * since then (KIP-1251). A partition that was assigned later may have newer offsets from another member.
     */
    private static void checkEpoch(Group group, CommitOffsets.Member by, Collection<TopicPartition> partitions) {
        Member member = member(group, by);
        boolean late = by.epoch() > 0
                && by.epoch() < member.epoch()
                && partitions.stream().allMatch(p -> group.hasHeldSince(by.id(), p, by.epoch()));
        if (by.epoch() != member.epoch() && !late) {
            throw outdated(group, by, member);
        }
    }

    private static Member member(Group group, CommitOffsets.Member by) {
        by.instanceId()
                .filter(name -> group.memberIdOf(name).isPresent())
                .ifPresent(name -> StaticMembers.checkNotFenced(group, name, by.id()));
        return group.member(by.id()).orElseThrow(() -> MembershipDecisions.unknown(group, by.id()));
    }

    private static RequestException outdated(Group group, CommitOffsets.Member by, Member member) {
        if (member.classic().isPresent()) {
            return new RequestException(
                    ErrorCode.ILLEGAL_GENERATION,
                    "generation " + by.epoch() + " of member " + by.id() + " of group " + group.name()
                            + " is stale (current: " + member.epoch() + "); rejoin the group");
        }
        return new RequestException(
                ErrorCode.STALE_MEMBER_EPOCH,
                "epoch " + by.epoch() + " of member " + by.id() + " of group " + group.name()
                        + " does not match the current epoch " + member.epoch()
                        + "; use the epoch from the next heartbeat");
    }

    /**
     * After leaving or timing out, the Java client still sends its member ID, but no epoch. As in Apache Kafka, it then counts as a
     * non-member.
     */
    private static void checkNobody(Group group, Optional<CommitOffsets.Member> by) {
        by.filter(member -> member.epoch() >= 0).ifPresent(member -> {
            throw MembershipDecisions.unknown(group, member.id());
        });
    }

    private RequestException notEmpty(Group group) {
        int count = group.members().size()
                + classic.current(group).map(g -> g.members().size()).orElse(0);
        return new RequestException(
                ErrorCode.GROUP_NOT_EMPTY,
                "group " + group.name() + " has " + count
                        + (count == 1 ? " active member; stop it first" : " active members; stop them first"));
    }
}

package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.GroupHeartbeat;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * A member of a consumer-protocol group. No other member gets a partition that is in {@code assigned} or {@code revoking}.
 *
 * @param identity its identity
 * @param rebalanceTimeout how long it may take to revoke partitions
 * @param subscription its subscription
 * @param epoch the group epoch that it has reached, or {@link GroupHeartbeat#LEAVE_TEMPORARILY} while it is away
 * @param previousEpoch its previous epoch, which is also accepted because a response may be lost
 * @param assigned the partitions that it may read
 * @param revoking the partitions that it has been told to revoke, but has not yet
 * @param classic its additional state if it speaks the classic protocol
 */
public record Member(
        Identity identity,
        Duration rebalanceTimeout,
        Subscription subscription,
        int epoch,
        int previousEpoch,
        SortedSet<TopicPartition> assigned,
        SortedSet<TopicPartition> revoking,
        Optional<ClassicTraits> classic) {
    public Member {
        assigned = PartitionSets.copyOf(assigned);
        revoking = PartitionSets.copyOf(revoking);
    }

    /** A member that has just joined and has no partitions. */
    public static Member joining(Identity identity, Duration rebalanceTimeout, Subscription subscription) {
        return new Member(
                identity,
                rebalanceTimeout,
                subscription,
                0,
                0,
                PartitionSets.NONE,
                PartitionSets.NONE,
                Optional.empty());
    }

    public Member wanting(Subscription subscription) {
        return new Member(identity, rebalanceTimeout, subscription, epoch, previousEpoch, assigned, revoking, classic);
    }

    public Member speakingClassic(ClassicTraits traits) {
        return new Member(
                identity,
                rebalanceTimeout,
                subscription,
                epoch,
                previousEpoch,
                assigned,
                revoking,
                Optional.of(traits));
    }

    /** This member's reconciliation state, with the description from a new join. */
    public Member introducedAs(Member other) {
        return new Member(
                other.identity,
                other.rebalanceTimeout,
                other.subscription,
                isAway() ? 0 : epoch,
                isAway() ? 0 : previousEpoch,
                assigned,
                revoking,
                other.classic);
    }

    public Member withPartitions(SortedSet<TopicPartition> nowAssigned, SortedSet<TopicPartition> nowRevoking) {
        return new Member(
                identity, rebalanceTimeout, subscription, epoch, previousEpoch, nowAssigned, nowRevoking, classic);
    }

    public Member withEpoch(int reached, int known) {
        return reached == epoch
                ? this
                : new Member(identity, rebalanceTimeout, subscription, reached, known, assigned, revoking, classic);
    }

    /** This member after it leaves temporarily. It reads nothing, but its assignment is reserved for it. */
    public Member away() {
        int nowhere = GroupHeartbeat.LEAVE_TEMPORARILY;
        return new Member(
                identity, rebalanceTimeout, subscription, nowhere, nowhere, assigned, PartitionSets.NONE, classic);
    }

    public boolean isAway() {
        return epoch == GroupHeartbeat.LEAVE_TEMPORARILY;
    }

    /** Whether the member has exactly its target. */
    public boolean isStable(int groupEpoch, Set<TopicPartition> target) {
        return epoch == groupEpoch && revoking.isEmpty() && assigned.equals(target);
    }

    /** Whether the partition is unavailable to other members. */
    public boolean holds(TopicPartition partition) {
        return assigned.contains(partition) || revoking.contains(partition);
    }
}

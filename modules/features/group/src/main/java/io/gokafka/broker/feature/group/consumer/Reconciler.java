package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.PartitionSets;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Moves one member toward its target. It first revokes partitions, then advances to the group's epoch, and then receives the partitions
 * that no other member holds. Pure.
 *
 * <p>Safety: a partition leaves a member only when this very request reports that the member does not own it. So {@code owned} must list a
 * partition from when the member reads the response that assigns it until it has stopped reading the partition.
 *
 * @see <a
 *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol">KIP-848,
 *     Reconciliation of the group</a>; Kafka's {@code CurrentAssignmentBuilder}
 */
public final class Reconciler {
    private Reconciler() {}

    /**
     * The member's next state, which equals the current one if there is nothing to do.
     *
     * @param knownEpoch the epoch in the member's request
     * @param owned the partitions that the member reports owning; empty if it does not report them
     * @param heldByAnother whether another member owns the partition or is still revoking it
     */
    public static Member reconcile(
            Member member,
            int knownEpoch,
            SortedSet<TopicPartition> target,
            int groupEpoch,
            Optional<Set<TopicPartition>> owned,
            Predicate<TopicPartition> heldByAnother) {
        SortedSet<TopicPartition> kept = PartitionSets.common(member.assigned(), target);
        SortedSet<TopicPartition> unwanted =
                PartitionSets.union(member.revoking(), PartitionSets.minus(member.assigned(), target));
        SortedSet<TopicPartition> revoking =
                owned.map(o -> PartitionSets.common(unwanted, o)).orElse(unwanted);
        if (!revoking.isEmpty()) {
            return member.withPartitions(kept, revoking);
        }
        SortedSet<TopicPartition> free = PartitionSets.filter(target, p -> !heldByAnother.test(p));
        return member.withPartitions(PartitionSets.union(kept, free), PartitionSets.NONE)
                .withEpoch(groupEpoch, knownEpoch);
    }
}

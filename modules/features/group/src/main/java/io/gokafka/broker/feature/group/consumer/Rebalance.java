package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.assign.Assignors;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.topics.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A group's epoch and target assignment, and the records that establish them.
 *
 * @param epoch the group epoch
 * @param targets each member's target assignment
 * @param changes the group's header and the changed targets; empty if nothing changes
 */
public record Rebalance(int epoch, Map<String, SortedSet<TopicPartition>> targets, List<GroupRecord> changes) {
    /** Leaves the group unchanged. */
    public static Rebalance none(Group group) {
        return new Rebalance(group.header().epoch(), group.targets(), List.of());
    }

    /**
     * Keeps the group's epoch.
     *
     * @param targets its current targets, possibly under new member IDs
     */
    public static Rebalance none(Group group, Map<String, SortedSet<TopicPartition>> targets) {
        return new Rebalance(group.header().epoch(), targets, targetChanges(group, targets));
    }

    /** The next epoch of a group whose members keep their IDs. */
    public static Rebalance of(Group group, SortedMap<String, Member> members, Topics topics, long now) {
        return of(group, members, group.targets(), topics, now);
    }

    /**
     * The next epoch of a group.
     *
     * @param members the new membership
     * @param previous each member's target so far
     * @param now the wall-clock time, from which a group without members counts as empty
     */
    public static Rebalance of(
            Group group,
            SortedMap<String, Member> members,
            Map<String, SortedSet<TopicPartition>> previous,
            Topics topics,
            long now) {
        int epoch = group.header().epoch() + 1;
        GroupHeader header = topics.header(group, members, epoch, members.isEmpty() ? now : 0);
        SortedMap<String, SortedSet<String>> wanted = new TreeMap<>();
        members.forEach((id, member) -> wanted.put(id, topics.assignable(group, id, member.subscription())));
        var targets = Assignors.assign(members, wanted, header.partitionCounts(), previous);
        wanted.forEach((id, names) ->
                topics.rights().assigning(group.name(), id, names, targets.getOrDefault(id, PartitionSets.NONE)));

        List<GroupRecord> changes = new ArrayList<>();

        changes.add(new GroupRecord.Header(group.name(), Optional.of(header)));
        changes.addAll(targetChanges(group, targets));
        return new Rebalance(epoch, targets, changes);
    }

    public SortedSet<TopicPartition> target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSets.NONE);
    }

    private static List<GroupRecord> targetChanges(Group group, Map<String, SortedSet<TopicPartition>> targets) {
        List<GroupRecord> changes = new ArrayList<>();
        targets.forEach((id, target) -> {
            if (!target.equals(group.targets().get(id))) {
                changes.add(new GroupRecord.Target(group.name(), id, Optional.of(target)));
            }
        });
        group.targets().keySet().stream()
                .filter(id -> !targets.containsKey(id))
                .forEach(id -> changes.add(new GroupRecord.Target(group.name(), id, Optional.empty())));
        return changes;
    }
}

package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.assign.Assignors;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.topics.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A member with its latest request applied, before it is reconciled with its group.
 *
 * @param id the member ID
 * @param member the member as it now describes itself
 * @param before its previous state, possibly under another ID; empty if it is new
 * @param replaces the static member's previous ID, if that has changed
 */
public record MemberUpdate(String id, Member member, Optional<Member> before, Optional<String> replaces) {
    /** A member that is new or keeps its ID. */
    public static MemberUpdate of(Group group, String id, Member member) {
        return new MemberUpdate(id, member, group.member(id), Optional.empty());
    }

    /** The records to append, and the member's next state. */
    public record Progress(List<GroupRecord> changes, Member member, boolean stable) {}

    /**
     * Advances the member by one step, and the group too if necessary.
     *
     * @param knownEpoch the epoch in the member's request
     * @param owned the partitions that it reports owning; empty if it does not report them
     * @param now the wall-clock time
     */
    public Progress proceed(Group group, int knownEpoch, Optional<Set<TopicPartition>> owned, Topics topics, long now) {
        Rebalance rebalance = rebalance(group, topics, now);
        Member next = Reconciler.reconcile(
                member,
                knownEpoch,
                rebalance.target(id),
                rebalance.epoch(),
                owned,
                partition -> isHeldByAnother(group, partition));
        List<GroupRecord> changes = new ArrayList<>();
        // Remove the old member before adding its successor, so that no partition has two owners.
        replaces.ifPresent(old -> changes.add(new GroupRecord.Membership(group.name(), old, Optional.empty())));
        changes.addAll(rebalance.changes());
        if (replaces.isPresent() || !before.equals(Optional.of(next))) {
            changes.add(new GroupRecord.Membership(group.name(), id, Optional.of(next)));
        }
        return new Progress(changes, next, next.isStable(rebalance.epoch(), rebalance.target(id)));
    }

    private boolean isHeldByAnother(Group group, TopicPartition partition) {
        Optional<String> holder = group.holderOf(partition);
        return holder.isPresent() && !holder.get().equals(id) && !holder.equals(replaces);
    }

    private Rebalance rebalance(Group group, Topics topics, long now) {
        boolean wantsTheSame = before.isPresent() && before.get().subscription().equals(member.subscription());
        if (wantsTheSame && replaces.isEmpty()) {
            return Rebalance.none(group); // the common case, which must be cheap even in a large group
        }
        Map<String, SortedSet<TopicPartition>> previous = new TreeMap<>(group.targets());
        replaces.map(previous::remove).ifPresent(target -> previous.put(id, target));
        if (wantsTheSame) {
            return Rebalance.none(group, previous);
        }
        TreeMap<String, Member> members = new TreeMap<>(group.members());
        replaces.ifPresent(members::remove);
        members.put(id, member);
        boolean sameTopics = before.isPresent() && before.get().subscription().hasSameTopics(member.subscription());
        boolean sameAssignor = Assignors.preferredBy(members.values())
                .equals(Assignors.preferredBy(group.members().values()));
        return sameTopics && sameAssignor
                ? Rebalance.none(group, previous)
                : Rebalance.of(group, members, previous, topics, now);
    }
}

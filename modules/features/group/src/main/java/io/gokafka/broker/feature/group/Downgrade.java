package io.gokafka.broker.feature.group;

import io.gokafka.api.request.JoinGroup;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicMember;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.consumer.ClassicPayloads;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.ClassicTraits;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts a group to a classic one when its last consumer-protocol member has left and others remain (KIP-848 online downgrade). The
 * remaining members keep their partitions until they rejoin. Pure.
 */
record Downgrade(GroupSettings settings) {
    /** The given changes, followed by the downgrade if they call for one. */
    List<GroupRecord> after(Group group, List<GroupRecord> changes) {
        if (changes.isEmpty() || !settings.migration().allowsDowngrade() || !hasClassicMembers(group)) {
            return changes;
        }
        Group next = group.with(changes);
        if (next.members().isEmpty()
                || !next.members().values().stream().allMatch(m -> m.classic().isPresent())) {
            return changes;
        }
        List<GroupRecord> all = new ArrayList<>(changes);
        all.addAll(records(next, group.header().epoch()));
        // A group that is too large to convert in one batch stays as it is, which also works.
        return ChangeSize.of(all) <= ChangeSize.MAX ? all : changes;
    }

    /** Whether a downgrade needs no rebalance: a static member has only changed its protocol, and each member has its target. */
    static boolean keepsAssignment(Group before, List<GroupRecord> changes) {
        return changes.stream()
                        .noneMatch(change -> change instanceof GroupRecord.Header header
                                && header.header().isPresent())
                && before.members().entrySet().stream()
                        .allMatch(each -> each.getValue()
                                .isStable(
                                        each.getValue().isAway()
                                                ? each.getValue().epoch()
                                                : before.header().epoch(),
                                        before.target(each.getKey())));
    }

    private static boolean hasClassicMembers(Group group) {
        return group.members().values().stream().anyMatch(m -> m.classic().isPresent());
    }

    private static List<GroupRecord> records(Group group, int number) {
        List<GroupRecord> records = new ArrayList<>();
        group.targets().keySet().forEach(id -> records.add(new GroupRecord.Target(group.name(), id, Optional.empty())));
        group.members()
                .keySet()
                .forEach(id -> records.add(new GroupRecord.Membership(group.name(), id, Optional.empty())));
        records.add(new GroupRecord.Header(group.name(), Optional.empty()));
        records.add(new GroupRecord.Classic(group.name(), Optional.of(generation(group, number))));
        return records;
    }

    /** The generation ID is the epoch that the members know, so they are asked to rejoin instead of being treated as unknown. */
    private static ClassicGeneration generation(Group group, int number) {
        SortedMap<String, ClassicMember> members = new TreeMap<>();
        group.members().forEach((id, member) -> members.put(id, convert(member)));
        return new ClassicGeneration(
                number,
                Upgrade.CONSUMER,
                Optional.of(commonProtocol(members)),
                Optional.of(members.firstKey()),
                0,
                members);
    }

    /** A protocol that all members support, if there is one. Sharing one was a condition for joining. */
    private static String commonProtocol(SortedMap<String, ClassicMember> members) {
        List<JoinGroup.Protocol> candidates = members.values().iterator().next().protocols();
        return candidates.stream()
                .map(JoinGroup.Protocol::name)
                .filter(name -> members.values().stream()
                        .allMatch(m ->
                                m.protocols().stream().anyMatch(p -> p.name().equals(name))))
                .findFirst()
                .orElse(candidates.getFirst().name());
    }

    private static ClassicMember convert(Member member) {
        ClassicTraits traits = member.classic().orElseThrow();
        return new ClassicMember(
                member.identity().instanceId(),
                member.identity().clientId(),
                member.identity().remote(),
                traits.sessionTimeout(),
                member.rebalanceTimeout(),
                traits.protocols(),
                ClassicPayloads.assignment(member, traits));
    }
}

package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicMember;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.consumer.MemberDescriptions;
import io.gokafka.broker.feature.group.migration.ConsumerAssignment;
import io.gokafka.broker.feature.group.migration.ConsumerSubscription;
import io.gokafka.broker.feature.group.state.ClassicTraits;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Identity;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.state.Subscription;
import io.gokafka.broker.feature.group.topics.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Converts a classic group to the consumer protocol (KIP-848 online upgrade). Its members keep speaking the classic protocol, and keep the
 * partitions that the group leader assigned to them. Pure.
 */
record Upgrade(Topics topics, GroupSettings settings) {
    /** The protocol type of consumers. */
    static final String CONSUMER = "consumer";

    /**
     * The records for the upgrade; none if the group has no classic members. If the upgrade is impossible, throws {@link RequestException}
     * with {@code UNKNOWN_GROUP}, as Kafka does, because no such group exists for the consumer protocol.
     */
    List<GroupRecord> of(Group group, ClassicGeneration generation) {
        List<GroupRecord> changes = new ArrayList<>();
        if (group.classic().isPresent()) {
            changes.add(new GroupRecord.Classic(group.name(), Optional.empty()));
        }
        if (generation.members().isEmpty()) {
            return changes;
        }
        check(group, generation);
        SortedMap<String, Member> members = new TreeMap<>();
        Set<TopicPartition> taken = new TreeSet<>();
        generation.members().forEach((id, member) -> members.put(id, convert(group.name(), generation, member, taken)));
        changes.add(new GroupRecord.Header(
                group.name(), Optional.of(topics.header(group, members, generation.number(), 0))));
        members.forEach((id, member) -> {
            changes.add(new GroupRecord.Membership(group.name(), id, Optional.of(member)));
            changes.add(new GroupRecord.Target(group.name(), id, Optional.of(member.assigned())));
        });
        return changes;
    }

    private void check(Group group, ClassicGeneration generation) {
        if (!settings.migration().allowsUpgrade()) {
            throw impossible(group.name(), "upgrades are disabled (group-migration)");
        }
        if (!generation.protocolType().equals(CONSUMER)) {
            throw impossible(group.name(), "its members are not consumers");
        }
        if (generation.members().size() > settings.maxMembers()) {
            throw impossible(group.name(), "it has too many members (group-max-members)");
        }
    }

    private Member convert(
            String group, ClassicGeneration generation, ClassicMember member, Set<TopicPartition> taken) {
        List<JoinGroup.Protocol> protocols = new ArrayList<>(member.protocols());
        // The current protocol goes first, because the member is told that it remains in use.
        protocols.sort((a, b) -> Boolean.compare(isInUse(generation, b), isInUse(generation, a)));
        try {
            ConsumerSubscription wants =
                    ConsumerSubscription.read(protocols.getFirst().metadata());
            ConsumerAssignment has = ConsumerAssignment.read(member.assignment());
            if (has.hasUserData()) {
                throw impossible(group, "it uses a custom assignor");
            }
            // If a faulty assignor gave a partition to two members, the first keeps it.
            SortedSet<TopicPartition> assigned = PartitionSets.filter(has.partitions(), p -> exists(p) && taken.add(p));
            Identity who = new Identity(member.clientId(), member.remote(), member.instanceId(), wants.rack());
            return Member.joining(
                            who,
                            MemberDescriptions.rebalanceTimeout(member.rebalanceTimeout()),
                            Subscription.to(valid(wants.topics())))
                    .speakingClassic(new ClassicTraits(member.sessionTimeout(), protocols))
                    .withPartitions(assigned, PartitionSets.NONE)
                    .withEpoch(generation.number(), generation.number());
        } catch (IllegalArgumentException malformed) {
            throw impossible(group, "its members' protocol metadata is malformed: " + malformed.getMessage());
        }
    }

    private static boolean isInUse(ClassicGeneration generation, JoinGroup.Protocol protocol) {
        return generation.protocol().equals(Optional.of(protocol.name()));
    }

    private boolean exists(TopicPartition partition) {
        return partition.partition() >= 0
                && partition.partition()
                        < topics.partitionCount(partition.topic()).orElse(0);
    }

    /** Drops invalid topic names. */
    static Set<String> valid(Set<String> names) {
        return names.stream().filter(name -> TopicNames.problem(name).isEmpty()).collect(Collectors.toSet());
    }

    private static RequestException impossible(String group, String why) {
        return new RequestException(
                ErrorCode.UNKNOWN_GROUP,
                "cannot upgrade non-empty classic group " + group + " to the consumer protocol: " + why);
    }
}

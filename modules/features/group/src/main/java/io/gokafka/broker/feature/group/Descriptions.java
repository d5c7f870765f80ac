package io.gokafka.broker.feature.group;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.assign.Assignors;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.consumer.ClassicPayloads;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.PartitionSets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds group descriptions. Confined to the state's thread. */
record Descriptions(ClassicCoordinator classic) {
    ListGroups.Result list(GroupsState state) {
        return new ListGroups.Result(Stream.concat(state.groups().stream(), classic.unstored(state))
                .map(this::brief)
                .toList());
    }

    /** Throws {@link RequestException} with {@code UNKNOWN_GROUP}. */
    DescribeGroup.Result describe(Group group) {
        if (group.isShare()) {
            return ShareDecisions.describe(group);
        }
        Optional<DescribeGroup.Result> reported =
                group.members().isEmpty() ? classic.describe(group) : Optional.empty();
        if (reported.isPresent()) {
            return readable(reported.get());
        }
        if (group.isAbsent()) {
            throw new RequestException(ErrorCode.UNKNOWN_GROUP, "group " + group.name() + " does not exist");
        }
        List<DescribeGroup.Member> members = group.members().entrySet().stream()
                .map(e -> describe(group, e.getKey(), e.getValue()))
                .toList();
        boolean simple = isSimple(group);
        return new DescribeGroup.Result(
                group.name(),
                group.state(),
                group.header().epoch(),
                members,
                simple ? GroupType.CLASSIC : GroupType.CONSUMER,
                simple ? "" : Upgrade.CONSUMER,
                simple ? "" : Assignors.preferredBy(group.members().values()));
    }

    ListGroups.Group brief(Group group) {
        if (group.isShare()) {
            return ShareDecisions.brief(group);
        }
        Optional<ClassicGeneration> generation = generation(group);
        if (generation.isPresent()) {
            ClassicGeneration now = generation.get();
            GroupState state = classic.state(group).orElse(GroupState.EMPTY);
            return new ListGroups.Group(
                    group.name(), state, now.members().size(), GroupType.CLASSIC, now.protocolType());
        }
        boolean simple = isSimple(group);
        return new ListGroups.Group(
                group.name(),
                group.state(),
                group.members().size(),
                simple ? GroupType.CLASSIC : GroupType.CONSUMER,
                simple ? "" : Upgrade.CONSUMER);
    }

    private Optional<ClassicGeneration> generation(Group group) {
        return group.members().isEmpty() ? classic.current(group) : Optional.empty();
    }

    /** Whether the group has offsets but has never had a member. */
    private static boolean isSimple(Group group) {
        return group.members().isEmpty() && group.header().equals(GroupHeader.NONE);
    }

    private static DescribeGroup.Member describe(Group group, String id, Member member) {
        DescribeGroup.Details more = new DescribeGroup.Details(
                member.identity().instanceId(),
                member.identity().rack(),
                member.subscription().pattern(),
                List.copyOf(group.target(id)),
                member.classic()
                        .map(traits -> new DescribeGroup.Classic(
                                traits.protocol().metadata(), ClassicPayloads.assignment(member, traits))));
        return new DescribeGroup.Member(
                id,
                member.identity().clientId(),
                member.identity().remote(),
                member.epoch(),
                List.copyOf(member.subscription().topics()),
                List.copyOf(PartitionSets.union(member.assigned(), member.revoking())),
                more);
    }

    /** Adds the consumers' subscriptions and assignments, where they can be parsed. */
    private static DescribeGroup.Result readable(DescribeGroup.Result group) {
        if (!group.protocolType().equals(Upgrade.CONSUMER)) {
            return group;
        }
        List<DescribeGroup.Member> members =
                group.members().stream().map(Descriptions::readable).toList();
        return new DescribeGroup.Result(
                group.name(),
                group.state(),
                group.epoch(),
                members,
                group.type(),
                group.protocolType(),
                group.protocol());
    }

    private static DescribeGroup.Member readable(DescribeGroup.Member member) {
        if (member.more().classic().isEmpty()) {
            return member;
        }
        DescribeGroup.Classic bytes = member.more().classic().get();
        return new DescribeGroup.Member(
                member.id(),
                member.clientId(),
                member.remote(),
                member.epoch(),
                List.copyOf(ClassicPayloads.topics(bytes.metadata())),
                List.copyOf(ClassicPayloads.partitions(bytes.assignment())),
                member.more());
    }
}

package io.gokafka.cli.command.groups;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.cli.text.ConsumerProtocol;
import java.util.List;

/** Decodes the subscriptions and assignments of a classic group's members. They are opaque to brokers, but the consumer format is known. */
final class ClassicMembers {
    private static final String CONSUMERS = "consumer";

    private ClassicMembers() {}

    /** Fills in the members' topics and partitions, where they can be decoded. */
    static DescribeGroup.Result readable(DescribeGroup.Result group) {
        if (!group.protocolType().equals(CONSUMERS)) {
            return group;
        }
        return new DescribeGroup.Result(
                group.name(),
                group.state(),
                group.epoch(),
                group.members().stream().map(ClassicMembers::readable).toList(),
                group.type(),
                group.protocolType(),
                group.protocol());
    }

    private static DescribeGroup.Member readable(DescribeGroup.Member member) {
        return member.more()
                .classic()
                .map(classic -> new DescribeGroup.Member(
                        member.id(),
                        member.clientId(),
                        member.remote(),
                        member.epoch(),
                        ConsumerProtocol.topics(classic.metadata()).orElse(List.of()),
                        ConsumerProtocol.partitions(classic.assignment()).orElse(List.<TopicPartition>of()),
                        member.more()))
                .orElse(member);
    }
}

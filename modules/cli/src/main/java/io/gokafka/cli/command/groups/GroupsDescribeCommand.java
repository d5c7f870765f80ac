package io.gokafka.cli.command.groups;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes a group: each partition that it has committed or reads, and how far it is. */
public final class GroupsDescribeCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        try (GokafkaClient client = connection.connect(invocation)) {
            DescribeGroup.Result group = ClassicMembers.readable(client.groups().describe(name));
            if (group.type() == GroupType.SHARE) {
                QueueViews.Queue queue = ShareGroups.describe(client, group);
                output.showLine(
                        invocation.out(), QueueViews.text(queue).stripTrailing(), json -> QueueViews.json(json, queue));
                return ExitCode.OK;
            }
            List<GroupViews.Row> rows = rows(client, group);
            if (!output.isJson()) {
                invocation.out().text(GroupViews.heading(group));
            }
            if (!output.isJson() && !group.members().isEmpty()) {
                invocation.out().text(GroupViews.members(group).render() + "\n");
            }
            output.show(invocation.out(), () -> GroupViews.table(rows), json -> GroupViews.json(json, group, rows));
        }
        return ExitCode.OK;
    }

    private static List<GroupViews.Row> rows(GokafkaClient client, DescribeGroup.Result group) {
        Map<TopicPartition, CommittedOffset> offsets = client.groups().offsets(group.name());
        Map<TopicPartition, DescribeGroup.Member> readers = new HashMap<>();
        group.members().forEach(member -> member.assigned().forEach(p -> readers.put(p, member)));
        Set<TopicPartition> led = led(client);
        TreeSet<TopicPartition> partitions = new TreeSet<>(offsets.keySet());
        partitions.addAll(readers.keySet());
        return partitions.stream()
                .map(p -> new GroupViews.Row(
                        p,
                        Optional.ofNullable(offsets.get(p))
                                .map(o -> OptionalLong.of(o.offset()))
                                .orElseGet(OptionalLong::empty),
                        led.contains(p) ? offset(client, p, new ListOffsets.Query.Earliest()) : OptionalLong.empty(),
                        led.contains(p) ? offset(client, p, new ListOffsets.Query.Latest()) : OptionalLong.empty(),
                        Optional.ofNullable(readers.get(p))))
                .toList();
    }

    /** Others are not asked where they end: each answer would take until its time is up. */
    private static Set<TopicPartition> led(GokafkaClient client) {
        return client.topics().list().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(p -> p.leader().isPresent())
                        .map(p -> new TopicPartition(topic.name(), p.partition())))
                .collect(Collectors.toSet());
    }

    /** A topic that was deleted, or a partition that has just lost its leader, leaves a gap in the table. */
    private static OptionalLong offset(GokafkaClient client, TopicPartition partition, ListOffsets.Query query) {
        try {
            return OptionalLong.of(client.topics().offset(partition, query));
        } catch (RequestException | OperationTimeoutException e) {
            return OptionalLong.empty();
        }
    }
}

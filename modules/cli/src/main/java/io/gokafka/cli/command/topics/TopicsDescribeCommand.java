package io.gokafka.cli.command.topics;

import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListReassignments.Reassignment;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.MajorityHint;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.command.shared.SettingViews;
import io.gokafka.cli.command.tiering.TieringViews;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import io.gokafka.common.topic.Racks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

@Declaration(
        arguments = "NAME...",
        summary = "show a topic's partitions, leaders, offsets and settings",
        examples = "gokafka topics describe orders",
        details = """
                Shows overridden settings and [their source](docs/operations/cluster-settings.md#which-value-applies).
                For each partition, it lists the leader, leader epoch, replicas, in-sync replicas (`ISR`), start and
                end offsets, and any replicas that a reassignment is adding (`+`) or removing (`-`). It warns about
                uneven replication factors and partitions that span fewer [racks](docs/operations/cluster.md#racks)
                than they could. If there is no metadata leader, reassignments are omitted with a warning.
                """)
public final class TopicsDescribeCommand extends ClientCommand {
    private static final Duration OFFSETS_TIMEOUT = Duration.ofSeconds(15);

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        List<String> names = TopicOptions.names(invocation);
        try (GokafkaClient client = connection.connect(invocation);
                OutageWarnings outages = new OutageWarnings(invocation, client)) {
            output.each(
                    invocation.out(),
                    names.stream().map(client.topics()::describe).toList(),
                    topic -> {
                        if (!output.isJson() && !topic.name().equals(names.getFirst())) {
                            invocation.out().line("");
                        }
                        describe(invocation, client, topic, outages);
                    });
        }
        return ExitCode.OK;
    }

    private void describe(Invocation invocation, GokafkaClient client, Metadata.Topic topic, OutageWarnings outages) {
        String name = topic.name();
        List<TopicViews.Offsets> offsets =
                PartitionOffsets.of(client.topics(), topic, connection.timeout().orElse(OFFSETS_TIMEOUT));
        TopicViews.Description description = new TopicViews.Description(
                topic,
                offsets,
                ifAllowed(() -> client.topics().settings(name)),
                moves(invocation, client, name),
                tiering(client, topic));
        if (!output.isJson()) {
            invocation.out().text(heading(description));
        }
        output.show(invocation.out(), () -> TopicViews.partitions(description), () -> TopicJson.of(description));
        if (!output.isJson() && !description.tiering().partitions().isEmpty()) {
            invocation.out().text("\nTiered storage:\n");
            invocation
                    .out()
                    .text(TieringViews.table(description.tiering().partitions()).render());
        }
        invocation.out().flush();
        outages.noResponse(
                "partition",
                ClusterAccess.partitionsOf(topic).stream()
                        .filter(each -> offsets.get(each.partition()).end().isEmpty()));
        TieringViews.warnings(description.tiering()).forEach(invocation.err()::println);
        warnOfRacks(invocation, topic, new Racks(client.brokers().list()));
        if (topic.lowestFactor() > 0) {
            invocation
                    .err()
                    .println(
                            "warning: the partitions have different replication factors; fix this with 'gokafka topics alter "
                                    + name + " --replication-factor N'");
        }
    }

    /** Skips the request for a topic that is not tiered. */
    private static DescribeTiering.Result tiering(GokafkaClient client, Metadata.Topic topic) {
        return TieringViews.isTiered(topic)
                ? client.tiering().describe(topic.name())
                : new DescribeTiering.Result(List.of(), List.of());
    }

    /** Only the metadata leader lists reassignments, and the rest of the description matters most during an outage. */
    private static Map<Integer, Reassignment> moves(Invocation invocation, GokafkaClient client, String topic) {
        Metadata.Result cluster = client.brokers().cluster();
        if (cluster.metadataLeader().isEmpty()) {
            invocation.warnIncomplete(
                    "reassignments are not shown: " + MajorityHint.of(cluster).orElse("there is no metadata leader"));
            return Map.of();
        }
        return ifAllowed(client.partitions()::moving).stream()
                .filter(move -> move.topic().equals(topic))
                .collect(Collectors.toMap(Reassignment::partition, move -> move));
    }

    private static void warnOfRacks(Invocation invocation, Metadata.Topic topic, Racks racks) {
        topic.partitions()
                .forEach(each -> racks.problem(each.replicas())
                        .ifPresent(problem -> invocation
                                .err()
                                .println(TerminalText.printable("warning: partition " + each.partition() + ": "
                                        + problem + "; see 'gokafka topics move'"))));
    }

    private static String heading(TopicViews.Description description) {
        Metadata.Topic topic = description.topic();
        return "Topic:               " + topic.name() + "\nID:                  " + topic.id()
                + "\nReplication factor:  " + TopicViews.factor(topic) + "\nSettings:            "
                + (description.settings().isEmpty()
                        ? "hidden (requires the describe-configs permission)"
                        : SettingViews.changed(description.settings()))
                + "\n\n";
    }

    /** A user who may see a topic may still be denied its settings or the cluster's reassignments. */
    private static <T> List<T> ifAllowed(Supplier<List<T>> question) {
        try {
            return question.get();
        } catch (RequestException e) {
            if (e.code() == ErrorCode.TOPIC_DENIED || e.code() == ErrorCode.CLUSTER_DENIED) {
                return List.of();
            }
            throw e;
        }
    }
}

package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.broker.metadata.DeletionGuards;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Confirmation;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

@Declaration(
        arguments = "NAME...",
        summary = "permanently delete all records of a topic, and keep the topic",
        examples = {"gokafka topics empty orders --dry-run", "gokafka topics empty orders"},
        details = """
                The command deletes all records that the topic has now. The settings and the groups stay, and offsets go
                on counting. The `cleanup.policy` must include `delete`. At a terminal, the command [asks
                first](docs/operations/daily-work.md#see-what-a-change-deletes), unless `--yes` is given.

                For a schedule topic, use [`schedules cancel --all`](#schedules-cancel).
                """)
public final class TopicsEmptyCommand extends ClientCommand {
    @Parameter(names = "--dry-run", order = 1, description = "Only count the records")
    private boolean dryRun;

    @ParametersDelegate
    private final Confirmation confirmation = new Confirmation(connection, output);

    private record Cut(String topic, Map<TopicPartition, Long> ends, RecordLoss loss) {}

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        List<String> names = TopicOptions.names(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            List<Cut> cuts = names.stream()
                    .map(name -> cut(new ClientAccess(client), name))
                    .toList();
            RecordLoss loss = RecordLoss.sum(cuts.stream().map(Cut::loss).toList());
            if (!dryRun && loss.isPossible()) {
                confirmation.ask(invocation, client, names, loss::text);
            }
            output.each(invocation.out(), cuts, cut -> {
                if (!dryRun) {
                    var _ = ClusterAccess.each(
                            cut.ends().entrySet(),
                            end -> client.partitions().deleteRecords(end.getKey(), end.getValue()));
                }
                output.showLine(
                        invocation.out(),
                        (dryRun ? "nothing was changed: would delete " : "deleted ")
                                + cut.loss().amount() + " of topic " + cut.topic(),
                        json -> json.object()
                                .field("topic", cut.topic())
                                .name("dryRun")
                                .value(dryRun)
                                .field("records", cut.loss().records())
                                .endObject());
            });
        }
        return ExitCode.OK;
    }

    private static Cut cut(ClusterAccess cluster, String name) {
        Metadata.Topic topic = cluster.topic(name);
        DeletionGuards.checkProtection(name, topic.configs());
        if (!topic.configs().getOrDefault("cleanup.policy", "delete").contains("delete")) {
            throw CliException.failed(
                    "the cleanup.policy of topic '" + name
                            + "' allows no deletion of records; add 'delete' to the policy by 'gokafka topics alter', and empty the topic then; nothing was changed");
        }
        Map<TopicPartition, Long> ends = new TreeMap<>();
        ClusterAccess.each(
                        ClusterAccess.partitionsOf(topic),
                        where -> Map.entry(where, RecordLoss.presentEnd(cluster, topic, where)))
                .forEach(end -> ends.put(end.getKey(), end.getValue()));
        return new Cut(name, ends, RecordLoss.below(cluster, topic, ends));
    }
}

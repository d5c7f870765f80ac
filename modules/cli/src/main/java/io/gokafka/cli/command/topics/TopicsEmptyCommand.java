package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.broker.admin.TopicEmptying;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Confirmation;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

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

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        List<String> names = TopicOptions.names(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            List<TopicEmptying> cuts = names.stream()
                    .map(name -> TopicEmptying.plan(new ClientAccess(client), name))
                    .toList();
            RecordLoss loss =
                    RecordLoss.sum(cuts.stream().map(TopicEmptying::loss).toList());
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
                                + cut.loss().amount() + " of topic "
                                + cut.topic().name(),
                        json -> json.object()
                                .field("topic", cut.topic().name())
                                .name("dryRun")
                                .value(dryRun)
                                .field("records", cut.loss().records())
                                .endObject());
            });
        }
        return ExitCode.OK;
    }
}

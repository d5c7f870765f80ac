package io.gokafka.cli.command.queues;

import io.gokafka.cli.command.groups.QueueJson;
import io.gokafka.cli.command.groups.QueueViews;
import io.gokafka.cli.command.groups.ShareGroups;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;

@Declaration(
        arguments = "NAME",
        summary = "show a queue's waiting, retried, dead and lost jobs",
        examples = "gokafka queues describe mailer",
        details = "Shows per-partition statistics and the dead-letter topic.")
public final class QueuesDescribeCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        try (GokafkaClient client = connection.connect(invocation);
                OutageWarnings outages = new OutageWarnings(invocation, client)) {
            if (!ShareGroups.isShareGroup(client, name)) {
                throw CliException.failed("queue '" + TerminalText.printable(name)
                        + "' does not exist; see 'gokafka queues list', or 'gokafka groups list' for consumer groups");
            }
            QueueViews.Queue queue =
                    ShareGroups.describeWithKeys(client, client.groups().describe(name));
            output.showLine(invocation.out(), QueueViews.details(queue).stripTrailing(), () -> QueueJson.of(queue));
            outages.noResponse(queue.partitions().stream());
        }
        return ExitCode.OK;
    }
}

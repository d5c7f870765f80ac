package io.gokafka.cli.command.queues;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.groups.QueueViews;
import io.gokafka.cli.command.groups.ShareGroups;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Texts;
import io.gokafka.client.GokafkaClient;

/** Shows what has become of the jobs of a share group, in each partition. */
public final class QueuesDescribeCommand implements Command {
    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().required("NAME");
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            if (!ShareGroups.isShareGroup(client, name)) {
                throw CliException.failed("there is no queue '" + Texts.printable(name)
                        + "'; see 'gokafka queues list', or 'gokafka groups list' for consumer groups");
            }
            QueueViews.Queue queue =
                    ShareGroups.describe(client, client.groups().describe(name));
            output.showLine(
                    invocation.out(), QueueViews.details(queue).stripTrailing(), json -> QueueViews.json(json, queue));
        }
        return ExitCode.OK;
    }
}

package io.gokafka.cli.command.topics;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.command.shared.SettingViews;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(
        arguments = "NAME",
        summary = "show a topic's settings and where they come from",
        examples = "gokafka topics settings orders",
        details = """
                Shows every setting with its value and
                [source](docs/operations/cluster-settings.md#which-value-applies): `topic`, `broker_override`,
                `cluster`, `broker` or `default`. JSON output adds the type and a description.
                """)
public final class TopicsSettingsCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = TopicOptions.name(invocation);
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<DescribeConfig.Entry> settings = client.topics().settings(name);
            output.show(invocation.out(), () -> SettingViews.table(settings), () -> SettingViews.json(settings));
        }
        return ExitCode.OK;
    }
}

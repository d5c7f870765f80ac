package io.gokafka.cli.command.groups;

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
        summary = "show a group's settings and where they come from",
        examples = "gokafka groups settings billing")
public final class GroupsSettingsCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<DescribeConfig.Entry> settings = client.groups().settings(name);
            output.show(invocation.out(), () -> SettingViews.table(settings), () -> SettingViews.json(settings));
        }
        return ExitCode.OK;
    }
}

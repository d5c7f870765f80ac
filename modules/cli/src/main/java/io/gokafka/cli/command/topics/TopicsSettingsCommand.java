package io.gokafka.cli.command.topics;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.SettingViews;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

/** Shows all settings of a topic. */
public final class TopicsSettingsCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = TopicOptions.name(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            List<DescribeConfig.Entry> settings = client.topics().settings(name);
            output.show(
                    invocation.out(), () -> SettingViews.table(settings), json -> SettingViews.json(json, settings));
        }
        return ExitCode.OK;
    }
}

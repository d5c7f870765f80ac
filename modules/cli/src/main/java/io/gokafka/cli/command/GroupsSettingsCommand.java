package io.gokafka.cli.command;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

/** Shows all settings of a group. */
final class GroupsSettingsCommand implements Command {
    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().required("NAME");
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            List<DescribeConfig.Entry> settings = client.groups().settings(name);
            output.show(
                    invocation.out(),
                    () -> TopicsSettingsCommand.table(settings),
                    json -> TopicsSettingsCommand.json(json, settings));
        }
        return ExitCode.OK;
    }
}

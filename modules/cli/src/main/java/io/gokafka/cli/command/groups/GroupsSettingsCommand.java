package io.gokafka.cli.command.groups;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.command.shared.SettingViews;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;

/** Shows all settings of a group. */
public final class GroupsSettingsCommand implements Command {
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
                    () -> SettingViews.table(settings),
                    json -> SettingViews.json(json, settings));
        }
        return ExitCode.OK;
    }
}

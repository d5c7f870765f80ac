package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.command.shared.SettingViews;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Optional;

@Declaration(
        arguments = "[ID]",
        summary = "show topic defaults and limits, and where they come from",
        examples = {"gokafka brokers settings", "gokafka brokers settings node1"},
        details = """
                Shows [the settings that can be changed at runtime](docs/operations/cluster-settings.md) and the source
                of each. Without `ID`, shows the values that apply to brokers with no overrides.
                """)
public final class BrokersSettingsCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        Optional<BrokerId> broker = BrokerIds.optionalId(invocation);
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<DescribeConfig.Entry> settings = client.brokers().settings(broker);
            output.show(invocation.out(), () -> SettingViews.table(settings), () -> SettingViews.json(settings));
        }
        return ExitCode.OK;
    }
}

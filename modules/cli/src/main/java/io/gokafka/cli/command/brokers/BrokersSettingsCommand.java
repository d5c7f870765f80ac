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
        summary = "show the defaults of topics and the limits, with their sources",
        examples = {"gokafka brokers settings", "gokafka brokers settings node1"},
        details = """
                The command shows [the settings that can change while brokers run](docs/operations/cluster-settings.md),
                each with its source. Without `ID`, the command shows the values of a broker without values of its own.
                """)
public final class BrokersSettingsCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        Optional<BrokerId> broker = BrokerIds.optionalId(invocation);
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<DescribeConfig.Entry> settings = client.brokers().settings(broker);
            output.show(
                    invocation.out(), () -> SettingViews.table(settings), json -> SettingViews.json(json, settings));
        }
        return ExitCode.OK;
    }
}

package io.gokafka.cli.command.brokers;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.Map;
import java.util.TreeMap;

@Declaration(
        arguments = "ID [LEVEL]",
        summary = "show or change a running broker's log levels",
        examples = {"gokafka brokers log-level node1", "gokafka brokers log-level node1 debug --logger io.gokafka.raft"
        },
        details =
                "Without LEVEL, lists all loggers. With LEVEL, shows the changed logger. Changes last until the broker restarts.")
public final class BrokersLogLevelCommand extends ClientCommand {
    @Parameter(
            names = "--logger",
            order = 1,
            placeholder = "NAME",
            description =
                    "Package or class, such as io.gokafka.raft (default: root). LEVEL is error, warn, info, debug, trace or default")
    private String logger = "root";

    @Override
    public ExitCode run(Invocation invocation) {
        BrokerId id = BrokerIds.named(invocation.plain().required("ID"));
        String level = invocation.plain().next();
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            Map<String, String> levels =
                    new TreeMap<>(client.brokers().logLevels(id, level == null ? Map.of() : Map.of(logger, level)));
            Table table = Table.of("LOGGER", "LEVEL");
            if (level == null) {
                levels.forEach(table::row);
            } else {
                // The broker reports io.gokafka as root, and stops listing a class that is reset to its default.
                String changed = logger.equals("io.gokafka") ? "root" : logger;
                table.row(changed, levels.getOrDefault(changed, level));
            }
            output.show(invocation.out(), () -> table, () -> levels);
        }
        return ExitCode.OK;
    }
}

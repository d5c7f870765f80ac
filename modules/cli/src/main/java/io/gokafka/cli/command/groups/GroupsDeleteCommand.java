package io.gokafka.cli.command.groups;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

/** Deletes a group. */
public final class GroupsDeleteCommand implements Command {
    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().required("NAME");
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            client.groups().delete(name);
        }
        output.showLine(
                invocation.out(),
                "deleted group " + name,
                json -> json.object().field("deleted", name).endObject());
        return ExitCode.OK;
    }
}

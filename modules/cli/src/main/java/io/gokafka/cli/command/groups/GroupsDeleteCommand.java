package io.gokafka.cli.command.groups;

import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

/** Deletes a group. */
public final class GroupsDeleteCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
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

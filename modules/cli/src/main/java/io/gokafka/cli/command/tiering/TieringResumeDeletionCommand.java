package io.gokafka.cli.command.tiering;

import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;

/** Lets the cluster delete the tiered objects that it has kept since a recovery. */
public final class TieringResumeDeletionCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            int partitions = client.tiering().resumeDeletion();
            output.showLine(
                    invocation.out(),
                    partitions == 0
                            ? "no deletion was waiting"
                            : "resumed the deletion of objects in " + Amounts.plural(partitions, "partition"),
                    json -> json.object().field("partitions", partitions).endObject());
        }
        return ExitCode.OK;
    }
}

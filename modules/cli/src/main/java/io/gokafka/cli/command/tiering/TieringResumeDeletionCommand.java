package io.gokafka.cli.command.tiering;

import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;

@Declaration(
        summary = "after a recovery, a copy or a loss, let objects be deleted again",
        examples = "gokafka tiering resume-deletion",
        details = """
                The command lets the brokers [delete tiered objects](docs/reference/tiering.md#deletion) again after a
                recovery. The command also ends the wait after [a second copy of the cluster, or missing
                objects](docs/incidents/object-store.md#the-cluster-refuses-the-store), for backups too.
                """)
public final class TieringResumeDeletionCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            ResumeTierDeletion.Result result = client.tiering().resumeAllDeletion();
            int partitions = result.partitions();
            output.showLine(
                    invocation.out(),
                    partitions == 0
                            ? (result.isStoreResumed() ? "resumed the deletion of objects" : "no deletion was waiting")
                            : "resumed the deletion of objects in " + Amounts.plural(partitions, "partition"),
                    json -> json.object()
                            .field("partitions", partitions)
                            .name("storeResumed")
                            .value(result.isStoreResumed())
                            .endObject());
        }
        return ExitCode.OK;
    }
}

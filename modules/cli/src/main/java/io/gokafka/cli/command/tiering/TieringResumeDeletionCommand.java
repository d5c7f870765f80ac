package io.gokafka.cli.command.tiering;

import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;

@Declaration(
        summary = "resume deleting objects after a recovery, cluster copy or object loss",
        examples = "gokafka tiering resume-deletion",
        details = """
                Lets brokers resume [deleting tiered objects](docs/reference/tiering.md#deletion) after a recovery. It
                also lifts the pause caused by [a second copy of the cluster or by missing
                objects](docs/incidents/object-store.md#the-cluster-refuses-the-store), including for backups.
                """)
public final class TieringResumeDeletionCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            ResumeTierDeletion.Result result = client.tiering().resumeDeletion();
            int partitions = result.partitions();
            output.showLine(
                    invocation.out(),
                    partitions == 0
                            ? (result.isStoreResumed() ? "resumed object deletion" : "object deletion was not paused")
                            : "resumed object deletion for " + Amounts.plural(partitions, "partition"),
                    () -> new ResumedJson(partitions, result.isStoreResumed()));
        }
        return ExitCode.OK;
    }

    private record ResumedJson(long partitions, boolean storeResumed) {}
}

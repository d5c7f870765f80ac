package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.cli.command.backups.BackupViews.BackupJson;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;

@Declaration(
        summary = "back up the running cluster",
        examples = "gokafka backups create",
        details = "Waits until the backup is complete.")
public final class BackupsCreateCommand extends ClientCommand {
    @Parameter(
            names = "--full",
            order = 1,
            description = "Upload all records again, for example if the store is damaged")
    private boolean full;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            long ticket = client.backups().create(full);
            DescribeBackups.Result end = new BackupWait(invocation, client)
                    .until("uploading", state -> state.answeredTicket() >= ticket, DescribeBackups.Result::running);
            Backup backup = end.status()
                    .last()
                    .filter(_ -> end.goodTicket() >= ticket)
                    .orElseThrow(() ->
                            CliException.failed("backup failed: " + end.status().problem()));
            output.showLine(
                    invocation.out(),
                    "created backup " + backup.id() + " in " + end.status().store() + ": "
                            + Amounts.plural(backup.topics(), "topic") + ", " + Amounts.bytes(backup.bytes())
                            + "; uploaded " + Amounts.bytes(backup.uploadedBytes()),
                    () -> BackupJson.of(backup));
        }
        return ExitCode.OK;
    }
}

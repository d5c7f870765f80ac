package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Progress;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(
        arguments = "BACKUP",
        summary = "read and verify every object in a backup",
        examples = "gokafka backups verify latest",
        details = "A broker reads the objects. Exits with 0 if the backup is intact.")
public final class BackupsVerifyCommand extends ClientCommand {
    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "URL",
            description = "Object store: s3://BUCKET/PREFIX or file:///DIR (default: the brokers' object-store)")
    private String from = "";

    @Override
    public ExitCode run(Invocation invocation) {
        String backup = BackupsRestoreCommand.backup(invocation);
        Progress progress = BackupWait.newProgress(invocation);
        VerifyBackup.Result all;
        try (GokafkaClient client = connection.connect(invocation, BackupWait.TIMEOUT)) {
            all = client.backups()
                    .verify(
                            backup,
                            from,
                            step -> progress.update(
                                    "verifying", step.bytes(), step.backup().bytes()));
        } finally {
            progress.end();
        }
        String outcome = all.problems().isEmpty()
                ? " is intact: " + Amounts.plural(all.objects(), "object") + ", " + Amounts.bytes(all.bytes())
                : " is damaged or incomplete. Run 'gokafka backups create --full' to create a backup that does not depend on its objects";
        output.showLine(
                invocation.out(),
                "backup " + all.backup().id() + outcome,
                () -> new ResultJson(all.backup().id(), all.objects(), all.bytes(), all.problems()));
        return BackupViews.tell(invocation, all.problems());
    }

    private record ResultJson(String id, int objects, long bytes, List<String> problems) {}
}

package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.ListBackups;
import io.gokafka.cli.command.backups.BackupViews.BackupJson;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;

@Declaration(
        summary = "list the backups in an object store",
        examples = {"gokafka backups list", "gokafka backups list --from s3://backups/shop"})
public final class BackupsListCommand extends ClientCommand {
    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "URL",
            description = "Object store: s3://BUCKET/PREFIX or file:///DIR (default: the brokers' object-store)")
    private String from = "";

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation, BackupWait.TIMEOUT);
                var _ = new OutageWarnings(invocation, client)) {
            ListBackups.Result found = client.backups().list(from);
            Table table = Table.of("BACKUP", "AGE", "TOPICS", "SIZE", "UPLOADED", "STATE");
            found.backups()
                    .forEach(each -> table.row(
                            each.id(),
                            BackupViews.age(each),
                            each.topics(),
                            Amounts.bytes(each.bytes()),
                            Amounts.bytes(each.uploadedBytes()),
                            each.isPartial() ? "partial" : "complete"));
            output.show(
                    invocation.out(),
                    () -> table,
                    () -> found.backups().stream().map(BackupJson::of).toList());
            if (!from.isEmpty() && found.backups().isEmpty() && found.problems().isEmpty()) {
                invocation
                        .err()
                        .println("gokafka: no backups found in that store; check the URL, including its prefix");
            }
            return BackupViews.tell(invocation, found.problems());
        }
    }
}

package io.gokafka.cli.command.backups;

import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.cli.command.backups.BackupViews.ProgressJson;
import io.gokafka.cli.command.backups.BackupViews.RestoreJson;
import io.gokafka.cli.command.backups.BackupViews.StatusJson;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

@Declaration(
        summary = "show the last backup and any running backup or restore",
        examples = "gokafka backups status",
        details = """
                Shows the last successful backup, any backup or restore in progress, and the topics whose retention is
                paused.
                """)
public final class BackupsStatusCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            DescribeBackups.Result state = client.backups().describe();
            output.showLine(invocation.out(), text(state), () -> json(state));
        }
        return ExitCode.OK;
    }

    private static String text(DescribeBackups.Result state) {
        BackupStatus status = state.status();
        List<String> lines = new ArrayList<>();
        lines.add(
                status.store().isEmpty()
                        ? "Store:      none; set object-store on every broker"
                        : "Store:      " + status.store() + "\n"
                                + BackupViews.statusLine(Optional.of(status)).strip());
        state.running().ifPresent(running -> lines.add("Backup in progress: " + BackupViews.progress(running)));
        state.restore().ifPresent(restore -> {
            lines.add("Restore of backup " + restore.backup() + ": "
                    + (restore.stage() == DescribeBackups.Stage.RUNNING
                            ? BackupViews.progress(restore.progress())
                            : restore.stage().name().toLowerCase(Locale.ROOT)));
            lines.addAll(restore.notes());
        });
        if (!state.pausedTopics().isEmpty()) {
            lines.add("Topics with paused retention: " + String.join(", ", state.pausedTopics()));
        }
        lines.addAll(status.attention());
        return String.join("\n", lines);
    }

    private record StateJson(
            StatusJson backups,
            Optional<ProgressJson> running,
            Optional<RestoreJson> restore,
            List<String> pausedTopics,
            List<String> attention) {}

    private static StateJson json(DescribeBackups.Result state) {
        return new StateJson(
                StatusJson.of(state.status()),
                state.running().map(ProgressJson::of),
                state.restore().map(RestoreJson::of),
                state.pausedTopics(),
                state.status().attention());
    }
}

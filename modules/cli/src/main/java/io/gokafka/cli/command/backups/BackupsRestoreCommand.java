package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Restores a backup, and waits until its topics are served. */
public final class BackupsRestoreCommand extends ClientCommand {
    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "URL",
            description = "The store, as s3://BUCKET/PREFIX or file:///FOLDER (default: the brokers' object-store)")
    private String from = "";

    @Parameter(
            names = "--topics",
            order = 2,
            placeholder = "NAMES",
            description = "Only these topics, separated by commas (default: the whole cluster)")
    private @Nullable String topics;

    @Parameter(
            names = "--as",
            order = 3,
            placeholder = "NAME",
            description = "Another name for the one topic of --topics")
    private @Nullable String newName;

    @Parameter(
            names = "--replication-factor",
            order = 4,
            placeholder = "N",
            description = "Replicas of each partition (default: as in the backup, or as many as there are brokers)")
    private int replicationFactor;

    @Parameter(
            names = "--no-groups",
            order = 5,
            description = "Leave out the offsets and settings of groups and queues")
    private boolean noGroups;

    @Parameter(names = "--no-schemas", order = 6, description = "Leave out the schemas")
    private boolean noSchemas;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        if (newName != null && newName.isEmpty()) {
            throw CliException.usage("--as is empty: name the restored topic, as orders-before");
        }
        RestoreBackup request = new RestoreBackup(
                UUID.randomUUID(),
                backup(invocation),
                from,
                names(topics),
                Objects.requireNonNullElse(newName, ""),
                replicationFactor,
                noGroups,
                noSchemas);
        try (GokafkaClient client = connection.connect(invocation, BackupWait.TIMEOUT)) {
            Backup backup = client.backups().restore(request);
            invocation
                    .err()
                    .println("restoring backup " + backup.id() + ", which is " + BackupViews.age(backup)
                            + " old. The restore goes on if this command ends.");
            Function<DescribeBackups.Result, Optional<DescribeBackups.Restore>> own =
                    state -> state.restore().filter(restore -> restore.id().equals(request.id()));
            DescribeBackups.Result end = new BackupWait(invocation, client)
                    .until(
                            "restoring",
                            state -> own.apply(state)
                                    .map(BackupsRestoreCommand::hasEnded)
                                    .orElse(true),
                            state -> own.apply(state).map(DescribeBackups.Restore::progress));
            show(
                    invocation,
                    own.apply(end)
                            .orElseThrow(() -> CliException.failed(
                                    "another restore has followed; 'gokafka backups status' shows that restore")));
        }
        return ExitCode.OK;
    }

    private static boolean hasEnded(DescribeBackups.Restore restore) {
        return restore.stage() != DescribeBackups.Stage.RUNNING
                || restore.progress().needsOperator();
    }

    private void show(Invocation invocation, DescribeBackups.Restore restore) {
        switch (restore.stage()) {
            case CANCELLED -> throw CliException.failed("the restore was cancelled");
            case RUNNING ->
                throw CliException.failed(
                        restore.progress().problem()
                                + ". No restored topic is served. The restore goes on when that is mended; 'gokafka backups cancel-restore' deletes its topics.");
            case DONE ->
                output.showLine(
                        invocation.out(),
                        "restored backup " + restore.backup() + "\n"
                                + restore.notes().stream()
                                        .map(note -> note + "\n")
                                        .collect(Collectors.joining())
                                + "Retention is paused in the restored topics, or their old records would be deleted at once. To resume: gokafka backups resume-retention",
                        json -> BackupViews.json(json, restore));
        }
    }

    /** The command's one argument. */
    static String backup(Invocation invocation) {
        String backup = invocation.plain().required("the backup's id, or latest");
        invocation.plain().end();
        return backup;
    }

    /** An empty flag must not mean all topics. */
    static List<String> names(@Nullable String list) {
        List<String> names = list == null
                ? List.of()
                : Arrays.stream(list.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList();
        if (list != null && names.isEmpty()) {
            throw CliException.usage("--topics is empty: name topics, as orders,payments, or leave the flag out");
        }
        return names;
    }
}

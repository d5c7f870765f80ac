package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Texts;
import io.gokafka.client.GokafkaClient;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "BACKUP",
        summary = "restore a cluster or some topics, with the same offsets",
        examples = {
            "gokafka backups restore latest --dry-run",
            "gokafka backups restore latest --topics orders --as orders-restored"
        },
        details = """
                The command waits until the restored topics are served. The command ends with a list of what is not as
                it was in the backup.

                - `--topics` restores no users, ACLs or quotas. `--exclude-topics` restores the rest of the whole
                  cluster.
                - A cluster with fewer brokers than the replication factor adds the replicas as brokers join.
                - `--skip-missing` also goes on without what a partial backup lacks.
                - With `--replace`, groups with members get the backup's positions too.
                - `--dry-run` also shows why the restore would be refused.
                """)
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
            description = "Replicas of each partition (default: as in the backup)")
    private int replicationFactor;

    @Parameter(
            names = "--no-groups",
            order = 5,
            description = "Leave out the offsets and settings of groups and queues")
    private boolean noGroups;

    @Parameter(names = "--no-schemas", order = 6, description = "Leave out the schemas")
    private boolean noSchemas;

    @Parameter(
            names = "--exclude-topics",
            order = 7,
            placeholder = "NAMES",
            description = "Leave out these topics, separated by commas")
    private @Nullable String excludedTopics;

    @Parameter(
            names = "--skip-missing",
            order = 8,
            description = "Go on without missing or damaged objects, and name the lost offsets")
    private boolean skipMissing;

    @Parameter(
            names = "--replace",
            order = 9,
            description = "Replace existing topics, after a new backup has saved their records")
    private boolean replace;

    @Parameter(names = "--dry-run", order = 10, description = "Only show what would happen")
    private boolean dryRun;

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
                noSchemas,
                names("--exclude-topics", excludedTopics),
                skipMissing,
                replace);
        try (GokafkaClient client = connection.connect(invocation, BackupWait.TIMEOUT)) {
            if (dryRun) {
                showDryRun(invocation, client.backups().checkRestore(request));
                return ExitCode.OK;
            }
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

    private void showDryRun(Invocation invocation, CheckRestore.Result plan) {
        output.showLine(
                invocation.out(),
                "would restore " + Amounts.plural(plan.topics().size(), "topic") + " and "
                        + Amounts.plural(plan.groups(), "group") + " of backup "
                        + plan.backup().id() + ", which is " + BackupViews.age(plan.backup()) + " old\n"
                        + BackupsDescribeCommand.table(plan.topics()) + notes(plan.notes())
                        + "Nothing was restored. A dry run reads no records; 'gokafka backups verify' finds damaged objects.",
                json -> {
                    json.object()
                            .field("backup", plan.backup().id())
                            .name("dryRun")
                            .value(true)
                            .field("groups", plan.groups());
                    BackupsDescribeCommand.topics(json.name("topics"), plan.topics());
                    BackupViews.texts(json.name("notes"), plan.notes());
                    json.endObject();
                });
    }

    private static String notes(List<String> notes) {
        return notes.isEmpty()
                ? ""
                : notes.stream()
                        .map(note -> "- " + Texts.printable(note) + "\n")
                        .collect(Collectors.joining("", "Not as it was:\n", ""));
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
                                + notes(restore.notes())
                                + "Retention is paused in the restored topics, or their old records would be deleted at once. To resume: gokafka backups resume-retention",
                        json -> BackupViews.json(json, restore));
        }
    }

    /** The command's one argument. */
    static String backup(Invocation invocation) {
        String backup = invocation.plain().required("the backup's id, latest or uploaded");
        invocation.plain().end();
        return backup;
    }

    static List<String> names(@Nullable String list) {
        return names("--topics", list);
    }

    /** An empty flag must not mean all topics. */
    private static List<String> names(String flag, @Nullable String list) {
        List<String> names = list == null
                ? List.of()
                : Arrays.stream(list.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList();
        if (list != null && names.isEmpty()) {
            throw CliException.usage(flag + " is empty: name topics, as orders,payments, or leave the flag out");
        }
        return names;
    }
}

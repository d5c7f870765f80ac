package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.cli.command.backups.BackupViews.RestoreJson;
import io.gokafka.cli.command.backups.BackupViews.TopicJson;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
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
        summary = "restore a cluster or selected topics, preserving offsets",
        examples = {
            "gokafka backups restore latest --dry-run",
            "gokafka backups restore latest --topics orders --as orders-restored"
        },
        details = """
                Waits until the restored topics are available, then lists any differences from the backup.

                - `--topics` does not restore users, ACLs or quotas. `--exclude-topics` restores everything else in the
                  cluster.
                - If there are fewer brokers than the replication factor, replicas are added as brokers join.
                - `--skip-missing` also skips whatever is missing from a partial backup.
                - `--replace` also resets groups that have active members to the backup's offsets.
                - `--dry-run` also shows why the restore would be rejected.
                """)
public final class BackupsRestoreCommand extends ClientCommand {
    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "URL",
            description = "Object store: s3://BUCKET/PREFIX or file:///DIR (default: the brokers' object-store)")
    private String from = "";

    @Parameter(
            names = "--topics",
            order = 2,
            placeholder = "NAMES",
            description = "Comma-separated topics to restore (default: the entire cluster)")
    private @Nullable String topics;

    @Parameter(
            names = "--as",
            order = 3,
            placeholder = "NAME",
            description = "New name for the restored topic; requires a single topic in --topics")
    private @Nullable String newName;

    @Parameter(
            names = "--replication-factor",
            order = 4,
            placeholder = "N",
            description = "Number of replicas per partition (default: as in the backup)")
    private int replicationFactor;

    @Parameter(names = "--no-groups", order = 5, description = "Skip the offsets and settings of groups and queues")
    private boolean noGroups;

    @Parameter(names = "--no-schemas", order = 6, description = "Skip schemas")
    private boolean noSchemas;

    @Parameter(
            names = "--exclude-topics",
            order = 7,
            placeholder = "NAMES",
            description = "Comma-separated topics to skip")
    private @Nullable String excludedTopics;

    @Parameter(
            names = "--skip-missing",
            order = 8,
            description = "Skip missing or damaged objects, and report the lost offsets")
    private boolean skipMissing;

    @Parameter(
            names = "--replace",
            order = 9,
            description = "Replace existing topics, after saving their records in a new backup")
    private boolean replace;

    @Parameter(names = "--dry-run", order = 10, description = "Show what would be restored without changing anything")
    private boolean dryRun;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        if (newName != null && newName.isEmpty()) {
            throw CliException.usage("--as is empty; specify a name for the restored topic, such as orders-before");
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
                    .println("restoring backup " + backup.id() + " (" + BackupViews.age(backup)
                            + " old). The restore continues even if this command exits.");
            show(invocation, awaitEnd(invocation, client, request.id()));
        }
        return ExitCode.OK;
    }

    private static DescribeBackups.Restore awaitEnd(Invocation invocation, GokafkaClient client, UUID id)
            throws InterruptedException {
        Function<DescribeBackups.Result, Optional<DescribeBackups.Restore>> own =
                state -> state.restore().filter(restore -> restore.id().equals(id));
        try {
            DescribeBackups.Result end = new BackupWait(invocation, client)
                    .until(
                            "restoring",
                            state -> own.apply(state)
                                    .map(BackupsRestoreCommand::hasEnded)
                                    .orElse(true),
                            state -> own.apply(state).map(DescribeBackups.Restore::progress));
            return own.apply(end)
                    .orElseThrow(() ->
                            CliException.failed("another restore has started since; see 'gokafka backups status'"));
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNAUTHENTICATED && e.code() != ErrorCode.SESSION_ENDED) {
                throw e;
            }
            throw CliException.failed(
                    "the restore continues, but your credentials are no longer accepted. Its last step replaces passwords"
                            + " from initial-users-file with those in the backup, so switch to the password that you used on"
                            + " the old cluster, then run 'gokafka backups status' to see the result",
                    e);
        }
    }

    private void showDryRun(Invocation invocation, CheckRestore.Result plan) {
        output.showLine(
                invocation.out(),
                "would restore " + Amounts.plural(plan.topics().size(), "topic") + " and "
                        + Amounts.plural(plan.groups(), "group") + " from backup "
                        + plan.backup().id() + " (" + BackupViews.age(plan.backup()) + " old)\n"
                        + BackupsDescribeCommand.table(plan.topics()) + notes(plan.notes())
                        + "Nothing was restored. A dry run does not read records; use 'gokafka backups verify' to check for damaged objects.",
                () -> new DryRunJson(
                        plan.backup().id(),
                        true,
                        plan.groups(),
                        plan.topics().stream().map(TopicJson::of).toList(),
                        plan.notes()));
    }

    private static String notes(List<String> notes) {
        return notes.isEmpty()
                ? ""
                : notes.stream()
                        .map(note -> "- " + TerminalText.printable(note) + "\n")
                        .collect(Collectors.joining("", "Differences and notes:\n", ""));
    }

    private static boolean hasEnded(DescribeBackups.Restore restore) {
        return restore.stage() != DescribeBackups.Stage.RUNNING
                || restore.progress().needsOperator();
    }

    private void show(Invocation invocation, DescribeBackups.Restore restore) {
        switch (restore.stage()) {
            case CANCELLED -> throw CliException.failed("the restore was canceled");
            case RUNNING ->
                throw CliException.failed(
                        restore.progress().problem()
                                + ". The restored topics are not available yet. The restore will continue once this is fixed; to delete its topics instead, run 'gokafka backups cancel-restore'.");
            case DONE ->
                output.showLine(
                        invocation.out(),
                        "restored backup " + restore.backup() + "\n"
                                + notes(restore.notes())
                                + "Retention is paused on the restored topics so that old records are not deleted immediately. To resume it, run: gokafka backups resume-retention",
                        () -> RestoreJson.of(restore));
        }
    }

    /** The command's only argument. */
    static String backup(Invocation invocation) {
        String backup = invocation.plain().required("BACKUP (an ID, 'latest' or 'uploaded')");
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
            throw CliException.usage(flag + " is empty; specify topics, such as orders,payments, or omit the flag");
        }
        return names;
    }

    private record DryRunJson(String backup, boolean dryRun, int groups, List<TopicJson> topics, List<String> notes) {}
}

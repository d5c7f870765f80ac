package io.gokafka.cli.command.backups;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Backups as text and as JSON. */
public final class BackupViews {
    private BackupViews() {}

    /** The line for {@code gokafka status}, with its line break; empty if no store is configured. */
    public static String statusLine(Optional<BackupStatus> backups) {
        return backups.filter(status -> !status.store().isEmpty())
                .map(status -> "Backups:    " + last(status) + "; " + schedule(status) + "\n")
                .orElse("");
    }

    static String last(BackupStatus status) {
        return status.last()
                .map(last -> "last successful " + age(last) + " ago (" + last.id() + ", " + Amounts.bytes(last.bytes())
                        + ")")
                .orElse("none yet");
    }

    static String schedule(BackupStatus status) {
        return status.interval() == 0 ? "not scheduled" : "every " + Amounts.span(Duration.ofMillis(status.interval()));
    }

    static String age(Backup backup) {
        return Amounts.span(Duration.ofMillis(Math.max(0, System.currentTimeMillis() - backup.time())));
    }

    static String progress(DescribeBackups.Progress progress) {
        return Amounts.bytes(progress.bytes()) + " of " + Amounts.bytes(progress.totalBytes())
                + (progress.problem().isEmpty() ? "" : "; waiting: " + progress.problem());
    }

    /** Writes problems to standard error, and returns the command's exit code. */
    static ExitCode tell(Invocation invocation, List<String> problems) {
        problems.forEach(problem -> invocation.err().println("gokafka: " + TerminalText.printable(problem)));
        return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** The state of a cluster's backups in JSON. */
    public record StatusJson(String store, long intervalMs, String problem, Optional<BackupJson> last) {
        public static StatusJson of(BackupStatus status) {
            return new StatusJson(
                    status.store(),
                    status.interval(),
                    status.problem(),
                    status.last().map(BackupJson::of));
        }
    }

    /** A backup in JSON. */
    public record BackupJson(
            String id, long time, int topics, long bytes, long uploadedBytes, long holdMs, boolean partial) {
        static BackupJson of(Backup backup) {
            return new BackupJson(
                    backup.id(),
                    backup.time(),
                    backup.topics(),
                    backup.bytes(),
                    backup.uploadedBytes(),
                    backup.hold(),
                    backup.isPartial());
        }
    }

    record ProgressJson(long bytes, long totalBytes, String problem) {
        static ProgressJson of(DescribeBackups.Progress progress) {
            return new ProgressJson(progress.bytes(), progress.totalBytes(), progress.problem());
        }
    }

    record RestoreJson(String backup, String stage, Optional<ProgressJson> progress, List<String> notes) {
        static RestoreJson of(DescribeBackups.Restore restore) {
            boolean isRunning = restore.stage() == DescribeBackups.Stage.RUNNING;
            return new RestoreJson(
                    restore.backup(),
                    restore.stage().name().toLowerCase(Locale.ROOT),
                    isRunning ? Optional.of(ProgressJson.of(restore.progress())) : Optional.empty(),
                    restore.notes());
        }
    }

    record TopicJson(String name, int partitions, int replicationFactor, long offsets, long bytes) {
        static TopicJson of(DescribeBackupContent.Topic topic) {
            return new TopicJson(
                    topic.name(), topic.partitions(), topic.replicationFactor(), topic.offsets(), topic.bytes());
        }
    }
}

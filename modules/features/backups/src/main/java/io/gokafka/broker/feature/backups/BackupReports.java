package io.gokafka.broker.feature.backups;

import io.gokafka.api.request.BackupStatus;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.contract.BackupsReport;
import io.gokafka.broker.http.Exposition;
import io.gokafka.broker.metadata.ClusterImage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reports backup status and metrics from this broker's copy of the metadata. Thread-safe. */
record BackupReports(Supplier<ClusterImage> image, BackupSchedule schedule, InstantSource clock)
        implements BackupsReport {
    /** How long a backup may take on top of its interval before it counts as overdue. */
    private static final Duration SLACK = Duration.ofMinutes(10);

    @Override
    public Optional<BackupStatus> fetch() {
        return Optional.of(status())
                .filter(status ->
                        !status.store().isEmpty() || !status.attention().isEmpty());
    }

    BackupStatus status() {
        BackupsImage now = BackupsImage.of(image.get());
        BackupsSet made = schedule.inThisStore(now.made());
        List<String> attention = new ArrayList<>();
        if (!made.problem().isEmpty()) {
            attention.add("The last backup failed: " + made.problem().replaceFirst("\\.?$", "."));
        } else if (schedule.interval().isPositive() && made.last().isEmpty()) {
            attention.add("No backup exists yet. Run 'gokafka backups status' to see whether one is in progress.");
        } else if (isOverdue(made)) {
            attention.add(
                    "The last backup is more than two intervals old. Run 'gokafka backups status' to see whether a new one is in progress.");
        }
        now.runningRestore()
                .ifPresent(
                        restore -> attention.add(
                                "Backup " + restore.backup()
                                        + " is being restored, so its topics are not available yet. Run 'gokafka backups status' to see the progress."));
        int paused = image.get().pausedRetention().size();
        if (paused > 0) {
            attention.add(
                    "Retention is paused for " + paused + (paused == 1 ? " restored topic" : " restored topics")
                            + ", so disk usage will keep growing. Run 'gokafka backups resume-retention' once old records can be deleted.");
        }
        return new BackupStatus(
                schedule.store(), schedule.interval().toMillis(), made.last(), made.problem(), attention);
    }

    private boolean isOverdue(BackupsSet made) {
        return schedule.interval().isPositive()
                && made.last()
                        .filter(last -> clock.millis() - last.time()
                                > schedule.interval()
                                        .multipliedBy(2)
                                        .plus(SLACK)
                                        .toMillis())
                        .isPresent();
    }

    void writeTo(Exposition out) {
        fetch().ifPresent(status -> {
            BackupsImage now = BackupsImage.of(image.get());
            out.gauge("gokafka_backup_age_seconds", "Age of the last successful backup.");
            status.last().ifPresent(last -> out.add(Math.max(0, clock.millis() - last.time()) / 1000));
            out.gauge("gokafka_backup_bytes", "Size of the records in the last successful backup.");
            status.last().ifPresent(last -> out.add(last.bytes()));
            out.gauge("gokafka_backup_interval_seconds", "Configured backup-interval.")
                    .add(status.interval() / 1000);
            out.gauge("gokafka_backup_failing", "1 if the last backup failed.")
                    .add(status.problem().isEmpty() ? 0 : 1);
            out.gauge("gokafka_backup_restoring", "1 while a restore is running.")
                    .add(now.runningRestore().isPresent() ? 1 : 0);
            out.gauge("gokafka_backup_paused_topics", "Number of restored topics with retention paused.")
                    .add(image.get().pausedRetention().size());
        });
    }
}

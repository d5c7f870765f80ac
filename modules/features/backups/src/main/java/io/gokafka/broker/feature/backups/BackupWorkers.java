package io.gokafka.broker.feature.backups;

import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupJob;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.create.PinnedLogs;
import io.gokafka.broker.feature.backups.create.TopicCatalog;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.restore.LogRestores;
import io.gokafka.broker.feature.backups.restore.RestoreJob;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The backup and restore jobs and their threads, which sleep while there is no work. */
final class BackupWorkers {
    private static final Duration IDLE = Duration.ofHours(1);
    private static final Duration SCHEDULE_CHECK = Duration.ofSeconds(1);
    private static final Duration RESTORE_CHECK = Duration.ofMillis(200);
    private static final Duration BLOCKED_RESTORE_CHECK = Duration.ofSeconds(2);
    private static final Duration PIN_CHECK = Duration.ofSeconds(30);

    private final BackupContext parts;
    private final BackupJob backups;
    private final RestoreJob restores;
    private final PinnedLogs pins;
    private final LogRestores logs;
    private final Semaphore logSignal = new Semaphore(0);
    private final Worker backupWorker;
    private final Worker restoreWorker;

    BackupWorkers(BackupContext parts, BackupSettings settings) {
        BackupSchedule schedule = settings.schedule();
        this.parts = parts;
        this.backups = new BackupJob(parts, schedule, settings.excludedTopics());
        this.restores = new RestoreJob(parts, schedule);
        this.pins = new PinnedLogs(parts.cluster(), parts.archives());
        this.logs = new LogRestores(parts, logSignal::release);
        this.backupWorker =
                Worker.of("backups", schedule.store().isEmpty() ? PIN_CHECK : SCHEDULE_CHECK, backups::pass);
        this.restoreWorker = Worker.of("restore", IDLE, this::driveRestore);
    }

    void addTo(FeatureContext context) {
        context.addJob(Worker.of("restore-logs", IDLE, this::restoreLogs)); // first, so that it closes the stores last
        context.addJob(backupWorker);
        context.addWarnings(backups::warnings);
        context.addJob(restoreWorker);
        if (parts.archives().hasOwn()) {
            context.addJob(Worker.of("tiered-topics", SCHEDULE_CHECK, new TopicCatalog(parts)::pass));
        }
        context.kernel().metadata().onChange(image -> {
            if (BackupsImage.of(image).runningRestore().isPresent()) {
                restoreWorker.wake();
                logSignal.release();
            }
            if (BackupsImage.of(image).made().askedTicket()
                    > BackupsImage.of(image).made().answeredTicket()) {
                backupWorker.wake();
            }
        });
    }

    private void driveRestore() throws InterruptedException {
        boolean isMoving = restores.pass();
        while (BackupsImage.of(parts.cluster().image()).runningRestore().isPresent()) {
            Thread.sleep(isMoving ? RESTORE_CHECK : BLOCKED_RESTORE_CHECK);
            isMoving = restores.pass();
        }
        var _ = restores.pass(); // drops the cached manifest
    }

    /** Runs until the broker stops. */
    private void restoreLogs() throws InterruptedException {
        try {
            while (true) {
                logSignal.drainPermits();
                pins.expire();
                var _ = logSignal.tryAcquire((logs.pass() ? RESTORE_CHECK : PIN_CHECK).toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            logs.stop();
            parts.archives().close();
            throw e;
        }
    }

    BackupJob backups() {
        return backups;
    }

    RestoreJob restores() {
        return restores;
    }

    PinnedLogs pins() {
        return pins;
    }

    LogRestores logs() {
        return logs;
    }
}

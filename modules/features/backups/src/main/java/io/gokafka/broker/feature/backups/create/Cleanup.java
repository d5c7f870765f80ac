package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.Holds;
import io.gokafka.broker.feature.backups.store.NeededObjects;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.feature.backups.store.UploadedBackup;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Deletes expired backups and unreferenced objects. It runs on the backup thread right after a backup, so this broker has no backup running
 * and the newest manifest is this cluster's own.
 *
 * <p>Manifests are deleted after the sweep, so their objects survive until the next one, in case another cluster is restoring them.
 *
 * <p>A deposed leader may still be running this code. It deletes no object from a later term, and none from its newest manifest, on which
 * the next leader builds. It may also still be writing a manifest, so objects from earlier terms get a grace period.
 */
final class Cleanup {
    private static final System.Logger LOG = System.getLogger(Cleanup.class.getName());

    /** Longer than writing a manifest can take. The wait uses the monotonic clock, so tests with a fast wall clock set the property. */
    private static final Duration GRACE =
            Duration.ofSeconds(Long.getLong("gokafka.test.cleanup-grace-seconds", 15 * 60));

    /** A sweep reads every manifest, so cleanups run less often than backups. */
    private static final int SWEEPS_IN_A_RETENTION = 14;

    private static final Duration MAX_SWEEP_INTERVAL = Duration.ofDays(1);
    private static final int MAX_DELETIONS = 100_000;

    private final BackupContext parts;
    private final BackupSchedule schedule;
    private volatile long term;
    private volatile long leadsSince;
    private volatile Optional<Problem> refusal = Optional.empty();
    private Deadline nextSweep = Deadline.in(Duration.ZERO);

    Cleanup(BackupContext parts, BackupSchedule schedule) {
        this.parts = parts;
        this.schedule = schedule;
    }

    /** Records that this broker is the metadata leader in this term. */
    void leadsIn(long now) {
        if (now != term) {
            leadsSince = System.nanoTime();
            term = now;
        }
    }

    /** Whether this broker has led in this term for long enough that no earlier leader can still be writing a manifest. Thread-safe. */
    boolean isAloneIn(long ownTerm) {
        return term == ownTerm && System.nanoTime() - leadsSince >= GRACE.toNanos();
    }

    /** Why expired backups are not being deleted. Thread-safe. */
    List<String> warnings() {
        return refusal.filter(_ -> parts.leadsIn(term))
                .map(why -> List.of(
                        "Cannot delete expired backups. If the store blocks deletion intentionally, increase backup-retention. Cause: "
                                + why.text()))
                .orElse(List.of());
    }

    /** Runs a cleanup if one is due, and logs any failure. {@code kept} holds the IDs of backups that must not expire. */
    void run(long ownTerm, Set<String> kept) throws InterruptedException {
        long interval = Math.min(schedule.retention().toNanos() / SWEEPS_IN_A_RETENTION, MAX_SWEEP_INTERVAL.toNanos());
        if (!nextSweep.passed() || System.nanoTime() - leadsSince < Math.min(interval, GRACE.toNanos())) {
            return;
        }
        Archive archive = parts.archives().own();
        try {
            if (!sweep(archive, ownTerm)) {
                return;
            }
        } catch (RequestException | ObjectStoreException e) {
            LOG.log(Level.WARNING, "Failed to clean up objects from deleted backups, will retry: {0}", e.getMessage());
        }
        nextSweep = Deadline.in(Duration.ofNanos(interval));
        try {
            expire(archive, ownTerm, kept);
            refusal = Optional.empty();
        } catch (RequestException | ObjectStoreException e) {
            LOG.log(Level.WARNING, "Failed to delete expired backups, will retry: {0}", e.getMessage());
            refusal = Optional.of(Problem.of(e, parts.cluster().kernel().failures()))
                    .filter(Problem::needsOperator);
        }
    }

    private void expire(Archive archive, long ownTerm, Set<String> kept) throws InterruptedException {
        // The timestamps of the newest backups may come from an unconfirmed clock.
        Instant reached = Instant.ofEpochMilli(BrokerClock.of(parts.clock()).reachedMillis());
        for (BackupId id : schedule.expired(archive.ids().stream()
                .filter(each -> !kept.contains(each.toString()))
                .toList())) {
            if (id.time().plus(schedule.retention()).isBefore(reached)
                    && !isBeingRestored(id, parts.confirmedIn(ownTerm))) {
                parts.guard().requireMayDelete();
                if (new Holds(archive.objects()).isHeld(id, reached)) {
                    LOG.log(Level.INFO, "Keeping expired backup {0} while a cluster is restoring it", id);
                    continue;
                }
                archive.delete(id);
                LOG.log(Level.INFO, "Deleted expired backup {0}", id);
            }
        }
    }

    private static boolean isBeingRestored(BackupId id, ClusterImage image) {
        return BackupsImage.of(image)
                .runningRestore()
                .filter(restore ->
                        UploadedBackup.storedBackupOf(restore.backup()).equals(Optional.of(id.toString())))
                .isPresent();
    }

    /**
     * Deletes nothing if a manifest is unreadable, since it could reference any object. Returns false if more objects remain to be deleted.
     */
    private boolean sweep(Archive archive, long ownTerm) throws InterruptedException {
        boolean isAlone = isAloneIn(ownTerm);
        var _ = parts.confirmedIn(ownTerm);
        NeededObjects needed = new NeededObjects(archive);
        needed.add(archive.ids());
        LongPredicate isNeeded = needed.ofBackups();
        parts.guard().requireMayDelete();
        int deleted = archive.deleteObjects(
                name -> !isNeeded.test(name.id()) && (name.term() == ownTerm || (isAlone && name.term() < ownTerm)),
                MAX_DELETIONS);
        return deleted < MAX_DELETIONS;
    }
}

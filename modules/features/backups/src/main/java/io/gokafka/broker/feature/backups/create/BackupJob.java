package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.feature.backups.store.UploadCheckpoint;
import io.gokafka.broker.request.ClusterCaller;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes scheduled and requested backups on the metadata leader, one at a time, and cleans up after each.
 *
 * <p>Threading: one worker calls {@link #pass}; the other methods are thread-safe.
 */
public final class BackupJob {
    private static final System.Logger LOG = System.getLogger(BackupJob.class.getName());

    private final BackupContext parts;
    private final ClusterCaller cluster;
    private final BackupSchedule schedule;
    private final Predicate<String> isExcluded;
    private final Cleanup cleanup;
    private final TieredDeletion tieredDeletion;

    /** Held from the start of a backup to the end of its cleanup, and while tiered objects are deleted. */
    private final ReentrantLock busy = new ReentrantLock(true);

    private volatile @Nullable BackupRun running;
    private volatile Scrubber scrubber;

    /** What this leader's last failed backup uploaded, which is more recent than the checkpoint in the store. */
    private @Nullable StoredLogs unfinished;

    /** Creates the job without starting it. */
    public BackupJob(BackupContext parts, BackupSchedule schedule, Predicate<String> isExcluded) {
        this.isExcluded = isExcluded;
        this.parts = parts;
        this.cluster = parts.cluster();
        this.schedule = schedule;
        this.tieredDeletion = new TieredDeletion(parts, schedule);
        this.cleanup = new Cleanup(parts, schedule);
        this.scrubber = new Scrubber(parts, -1);
    }

    /** The progress of the running backup. */
    public Optional<DescribeBackups.Progress> running() {
        return Optional.ofNullable(running).map(BackupRun::progress);
    }

    /** Warns if cleanup is blocked or the newest backup is damaged. */
    public List<String> warnings() {
        return Stream.concat(cleanup.warnings().stream(), scrubber.warnings().stream())
                .toList();
    }

    /** Takes a backup if one is due, and otherwise scrubs the newest one. */
    public void pass() throws InterruptedException {
        long term = cluster.term();
        if (!cluster.leads()) {
            unfinished = null;
            return;
        }
        cleanup.leadsIn(term);
        if (scrubber.term() != term) {
            scrubber = new Scrubber(parts, term);
        }
        BackupsSet made = BackupsImage.of(cluster.image()).made();
        boolean waitsForClock = BrokerClock.of(parts.clock()).reachedMillis() == BrokerClock.UNKNOWN
                && made.askedTicket() <= made.answeredTicket();
        if (waitsForClock || !schedule.isDue(made, parts.clock().millis())) {
            if (made.last().isPresent() && parts.archives().hasOwn()) {
                scrubber.pass();
            }
            return;
        }
        busy.lockInterruptibly();
        try {
            makeAndCleanUp(term, made);
        } finally {
            busy.unlock();
        }
    }

    /** See {@link io.gokafka.broker.feature.contract.SharedStore#deleteUnneeded}. Waits for a running backup. */
    public int deleteUnneeded(List<String> keys, long term) throws InterruptedException {
        busy.lockInterruptibly();
        try {
            return tieredDeletion.run(keys, term, cleanup.isAloneIn(term));
        } finally {
            busy.unlock();
        }
    }

    private void makeAndCleanUp(long term, BackupsSet made) throws InterruptedException {
        Manifest manifest;
        try {
            manifest = make(term, made);
        } catch (RuntimeException e) {
            if (parts.leadsIn(term)) { // otherwise the next leader starts over
                String problem = Problem.of(e, cluster.kernel().failures()).text();
                LOG.log(Level.WARNING, "Backup failed: {0}", problem);
                note(now -> schedule.failed(
                        now, made.askedTicket(), problem, parts.clock().millis()));
            }
            return;
        } finally {
            running = null;
        }
        scrubber.backedUp();
        Backup backup = manifest.summary();
        if (backup.isPartial()) {
            notePartial(manifest, made);
            cleanup.run(
                    term,
                    Stream.concat(
                                    manifest.omissions().stream().map(Manifest.Omission::lastBackup),
                                    made.last().map(Backup::id).stream())
                            .collect(Collectors.toSet()));
            return;
        }
        LOG.log(
                Level.INFO,
                "Backup {0} complete: uploaded {1} of {2} bytes",
                backup.id(),
                backup.uploadedBytes(),
                backup.bytes());
        note(now -> schedule.succeeded(now, made.askedTicket(), backup));
        cleanup.run(term, Set.of());
    }

    private void notePartial(Manifest manifest, BackupsSet made) throws InterruptedException {
        String problem = BackupSchedule.problemOf(manifest.summary().id(), manifest.omissions());
        LOG.log(Level.WARNING, "{0}", problem);
        note(now ->
                schedule.failed(now, made.askedTicket(), problem, parts.clock().millis()));
    }

    private Manifest make(long term, BackupsSet made) throws InterruptedException {
        Archive archive = parts.archives().own();
        parts.guard().requireMayBackUp();
        PreviousBackup before = PreviousBackup.in(archive, parts.clock().millis());
        boolean isFull = made.fullTicket() > made.goodTicket();
        if (!isFull) {
            scrubber.step(before.logs());
        }
        Optional<UploadCheckpoint> resumed = (unfinished == null ? archive.unfinished() : Optional.of(unfinished.now()))
                .filter(each -> each.after().equals(before.id()) && each.fullTicket() == made.fullTicket());
        StoredLogs stored = new StoredLogs(
                archive,
                resumed.orElseGet(
                        () -> new UploadCheckpoint(before.id(), made.fullTicket(), isFull ? Map.of() : before.logs())));
        unfinished = stored;
        Uploads.Options options = new Uploads.Options(term, isFull, before.isAuditDue() || resumed.isPresent());
        BackupRun run =
                new BackupRun(parts, archive, new Uploads(parts.archives(), stored, options), before, isExcluded);
        running = run;
        Manifest manifest = run.run();

        unfinished = null;
        return manifest;
    }

    private void note(UnaryOperator<BackupsSet> outcome) throws InterruptedException {
        try {
            cluster.change(image -> List.of(outcome.apply(BackupsImage.of(image).made())));
        } catch (RequestException e) {
            LOG.log(
                    Level.INFO,
                    "Failed to record the result of the backup, so another one will run: {0}",
                    e.getMessage());
        }
    }
}

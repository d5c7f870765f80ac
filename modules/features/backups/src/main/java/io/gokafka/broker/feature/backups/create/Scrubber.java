package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the newest backup back, because every later backup would inherit a damaged object. It takes one {@link ScrubCursor} step before
 * each backup and more in between, and records what it finds in {@link Archive#damaged} for the next backup to replace.
 *
 * <p>Threading: used by the backup thread, except that {@link #warnings} is thread-safe. There is one instance per metadata term.
 */
final class Scrubber {
    private static final System.Logger LOG = System.getLogger(Scrubber.class.getName());

    private static final Duration FIRST_STEP = Duration.ofMinutes(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);

    private final BackupContext parts;
    private final long term;
    private final ScrubCursor cursor;
    private SoftReference<@Nullable Map<PartitionKey, Manifest.Log>> newest = new SoftReference<>(null);
    private Deadline nextStep = Deadline.in(FIRST_STEP);
    private volatile boolean hasFoundDamage;

    Scrubber(BackupContext parts, long term) {
        this.parts = parts;
        this.term = term;
        this.cursor = new ScrubCursor(parts.archives(), new SplittableRandom(term));
    }

    long term() {
        return term;
    }

    List<String> warnings() {
        return hasFoundDamage && parts.leadsIn(term)
                ? List.of(
                        "The newest backup has a missing or damaged object. The next backup uploads its records again;"
                                + " to start one now, run 'gokafka backups create'.")
                : List.of();
    }

    /** A new backup has replaced the damaged objects, or is partial and says so itself. */
    void backedUp() {
        newest.clear();
        hasFoundDamage = false;
    }

    /** Takes a step if one is due. */
    void pass() throws InterruptedException {
        if (!nextStep.passed()) {
            return;
        }
        try {
            Map<PartitionKey, Manifest.Log> logs = newest.get();
            if (logs == null) {
                logs = PreviousBackup.in(parts.archives().own(), parts.clock().millis())
                        .logs();
                newest = new SoftReference<>(logs);
            }
            step(logs);
        } catch (RequestException | ObjectStoreException e) {
            postpone(e);
        }
    }

    /** Takes a step now. A failure is only logged, because it must not prevent a backup. */
    void step(Map<PartitionKey, Manifest.Log> logs) throws InterruptedException {
        List<LogObject> damaged = new ArrayList<>();
        try {
            try {
                cursor.step(logs, damaged);
            } finally {
                note(damaged);
            }
            nextStep = Deadline.in(ScrubCursor.interval(logs));
        } catch (RequestException | ObjectStoreException e) {
            postpone(e);
        }
    }

    private void postpone(RuntimeException failure) {
        LOG.log(Level.INFO, "Failed to scrub the newest backup, will retry: {0}", failure.getMessage());
        nextStep = Deadline.in(AFTER_FAILURE);
    }

    private void note(List<LogObject> damaged) throws InterruptedException {
        if (damaged.isEmpty()) {
            return;
        }
        parts.guard().confirm(); // in an unmounted directory, every object is missing
        Archive archive = parts.archives().own();
        archive.noteDamaged(Stream.concat(damaged.stream(), archive.damaged().stream())
                .limit(TieredPart.MAX_DAMAGED)
                .collect(Collectors.toCollection(LinkedHashSet::new)));
        hasFoundDamage = true;
        damaged.forEach(object ->
                LOG.log(Level.WARNING, "Object {0} of the newest backup is missing or damaged", object.key()));
    }
}

package io.gokafka.broker.feature.backups.create;

import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.NeededObjects;
import io.gokafka.broker.feature.backups.store.Parallel;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes tiered objects that no backup references, while this broker has no backup running. The objects left their partitions' lists
 * before leadership is confirmed here, so a later leader's backup cannot reference them. Not thread-safe.
 */
final class TieredDeletion {

    private final BackupContext parts;
    private final BackupSchedule schedule;
    private SoftReference<@Nullable NeededObjects> known = new SoftReference<>(null);

    TieredDeletion(BackupContext parts, BackupSchedule schedule) {
        this.parts = parts;
        this.schedule = schedule;
    }

    /** Returns how many objects were deleted. {@code isAlone} is {@link Cleanup#isAloneIn}. */
    int run(List<String> keys, long term, boolean isAlone) throws InterruptedException {
        BackupsSet made = BackupsImage.of(parts.confirmedIn(term)).made();
        // If the cluster takes backups, an earlier leader may still be writing a manifest.
        boolean mayBeWriting = schedule.interval().isPositive()
                || made.askedTicket() > 0
                || made.last().isPresent();
        if (mayBeWriting && !isAlone) {
            return 0;
        }
        Archive archive = parts.archives().own();
        NeededObjects needed = neededIn(archive);
        List<String> unneeded = new ArrayList<>();
        for (String key : keys) {
            if (!needed.mayHaveTiered(key)) {
                unneeded.add(key);
            }
        }
        if (!unneeded.isEmpty()) {
            parts.guard().requireMayDelete();
        }
        Parallel.forEach(unneeded, Limits.SMALL_CALLS, archive.objects()::delete);
        return unneeded.size();
    }

    /** Reads only new manifests, unless one was deleted. */
    private NeededObjects neededIn(Archive archive) throws InterruptedException {
        List<BackupId> backups = archive.ids();
        NeededObjects needed = known.get();
        if (needed == null || !needed.isWithin(backups)) {
            needed = new NeededObjects(archive);
            known = new SoftReference<>(needed);
        }
        needed.add(backups);
        return needed;
    }
}

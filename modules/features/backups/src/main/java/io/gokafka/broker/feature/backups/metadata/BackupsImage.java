package io.gokafka.broker.feature.backups.metadata;

import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.RestoreSet;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import io.gokafka.broker.feature.contract.Restores;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of backups and restores in the cluster metadata. Immutable.
 *
 * @param restore the running or most recent restore
 * @param store empty until the cluster has used an object store
 */
public record BackupsImage(BackupsSet made, Optional<RestoreSet> restore, Optional<StoreSet> store)
        implements Restores {
    /** The state of a cluster that has never taken or restored a backup. */
    public static final BackupsImage EMPTY = new BackupsImage(BackupsSet.NONE, Optional.empty(), Optional.empty());

    /** The backup state in a cluster image. Cheap. */
    public static BackupsImage of(ClusterImage image) {
        return image.part(BackupsImage.class).orElse(EMPTY);
    }

    /** Whether a topic belongs to the running restore; cheap. */
    public static boolean isRestoring(ClusterImage image, UUID topic) {
        ClusterRecord.CopySet copy = image.copies().all().get(topic);
        return copy != null && of(image).isRunning(copy.owner());
    }

    @Override
    public Optional<UUID> replacing() {
        return runningRestore().filter(RestoreBackup::replaces).map(RestoreBackup::id);
    }

    @Override
    public Optional<UUID> running() {
        return runningRestore().map(RestoreBackup::id);
    }

    /** The request of the running restore. */
    public Optional<RestoreBackup> runningRestore() {
        return restore.filter(each -> each.stage() == DescribeBackups.Stage.RUNNING)
                .map(RestoreSet::request);
    }

    /** Whether the restore with this ID is running. */
    public boolean isRunning(UUID restoreId) {
        return runningRestore()
                .filter(running -> running.id().equals(restoreId))
                .isPresent();
    }

    /** Whether the running restore replaces this topic. Cheap. */
    public boolean replaces(String topic) {
        return restore.isPresent() && restore.get().replaced().contains(topic);
    }

    BackupsImage after(BackupRecord change) {
        return switch (change) {
            case BackupsSet r -> new BackupsImage(r, restore, store);
            case RestoreSet r -> new BackupsImage(made, Optional.of(r), store);
            case StoreSet r -> new BackupsImage(made, restore, Optional.of(r));
        };
    }

    /** The records that rebuild this image; none if it is empty. */
    List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>();
        if (!made.equals(BackupsSet.NONE)) {
            records.add(made);
        }
        restore.ifPresent(records::add);
        store.ifPresent(records::add);
        return records;
    }
}

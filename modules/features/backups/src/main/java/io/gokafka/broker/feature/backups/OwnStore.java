package io.gokafka.broker.feature.backups;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupJob;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Shares the cluster's object store with tiered storage. */
record OwnStore(BackupContext parts, BackupJob backups) implements SharedStore {
    @Override
    public boolean exists() {
        return parts.archives().hasOwn();
    }

    @Override
    public ObjectStore objects() throws InterruptedException {
        return parts.archives().own().objects();
    }

    @Override
    public void checkEvery(Duration interval) {
        parts.guard().checkEvery(interval);
    }

    @Override
    public Optional<String> problem() {
        return parts.guard().problem();
    }

    @Override
    public Owner claim() throws InterruptedException {
        return parts.guard().claim();
    }

    @Override
    public void confirm() throws InterruptedException {
        parts.guard().confirm();
    }

    @Override
    public boolean isHeld() throws InterruptedException {
        return parts.guard().isHeld();
    }

    @Override
    public boolean takeOver() throws InterruptedException {
        return parts.guard().takeOver();
    }

    @Override
    public int deleteUnneeded(List<String> keys, long term) throws InterruptedException {
        return parts.guard().mayDelete() ? backups.deleteUnneeded(keys, term) : 0;
    }

    @Override
    public boolean isPartlyLost() {
        return BackupsImage.of(parts.cluster().image())
                .store()
                .filter(StoreSet::isPartlyLost)
                .isPresent();
    }

    @Override
    public void setPartlyLost(boolean isLost) throws InterruptedException {
        Function<ClusterImage, List<ClusterRecord>> change = image -> BackupsImage.of(image).store().stream()
                .filter(known -> known.isPartlyLost() != isLost)
                .<ClusterRecord>map(known -> known.with(known.checkMillis(), known.use(), isLost))
                .toList();
        if (!change.apply(parts.cluster().image()).isEmpty()) {
            parts.cluster().change(change);
        }
    }
}

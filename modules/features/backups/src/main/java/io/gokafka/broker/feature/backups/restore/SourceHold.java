package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.store.Holds;
import io.gokafka.broker.feature.backups.store.UploadedBackup;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * The {@link Holds hold} of one restore. A restore must work with read-only credentials, so a rejected write is only logged. Not
 * thread-safe; blocks.
 */
final class SourceHold {
    private static final System.Logger LOG = System.getLogger(SourceHold.class.getName());

    private final BackupContext parts;
    private final RestoreBackup request;
    private Deadline nextRenewal = Deadline.in(Duration.ZERO);

    SourceHold(BackupContext parts, RestoreBackup request) {
        this.parts = parts;
        this.request = request;
    }

    /** Renews the hold if it is due. */
    void renew() throws InterruptedException {
        if (!nextRenewal.passed()) {
            return;
        }
        try {
            holds().put(heldBackup(), request.id(), parts.clock().instant());
        } catch (ObjectStoreException e) {
            LOG.log(
                    Level.WARNING,
                    "Failed to place a hold on backup {0}, so it may expire during the restore: {1}",
                    request.backup(),
                    e.getMessage());
        }
        nextRenewal = Deadline.in(Holds.RENEWAL);
    }

    void release() throws InterruptedException {
        try {
            holds().release(heldBackup(), request.id());
        } catch (ObjectStoreException e) {
            LOG.log(
                    Level.DEBUG,
                    "Failed to release the hold on backup {0}, leaving it to expire: {1}",
                    request.backup(),
                    e.getMessage());
        }
    }

    private String heldBackup() {
        return UploadedBackup.storedBackupOf(request.backup()).orElse(request.backup());
    }

    private Holds holds() throws InterruptedException {
        return new Holds(parts.archives().of(request.store()).objects());
    }
}

package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.BackupStatus;
import java.util.Optional;

/** The status of the cluster's backups, provided by the backups feature. Thread-safe; does not block. */
public interface BackupsReport {
    /** Empty if the broker has no object store and there is no restore to report. */
    Optional<BackupStatus> fetch();
}

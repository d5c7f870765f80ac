package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.BackupStatus;
import java.util.Optional;

/** How the cluster's backups are doing. The feature backups provides this. Safe for use by several threads; does not wait. */
public interface BackupsReport {
    /** Empty while the broker has no object store, and the cluster has no restore to report. */
    Optional<BackupStatus> fetch();
}

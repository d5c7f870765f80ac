package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;

/**
 * The status of a cluster's backups.
 *
 * @param store the broker's {@code object-store}; empty if it has none
 * @param interval the time between scheduled backups, in milliseconds; 0 if none are scheduled
 * @param last the last successful backup in that store
 * @param problem why the last backup failed; empty if it succeeded
 * @param attention problems that need an operator's attention, each in a sentence or two
 */
public record BackupStatus(String store, long interval, Optional<Backup> last, String problem, List<String> attention) {
    public BackupStatus {
        attention = List.copyOf(attention);
    }
}

package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;

/**
 * How a cluster's backups are doing.
 *
 * @param store the broker's {@code object-store}; empty for none
 * @param interval milliseconds between scheduled backups; 0 for none
 * @param last the last good backup in that store
 * @param problem why the last backup has failed; empty after a good backup
 * @param attention what an operator should do something about, each in a sentence or two
 */
public record BackupStatus(String store, long interval, Optional<Backup> last, String problem, List<String> attention) {
    public BackupStatus {
        attention = List.copyOf(attention);
    }
}

package io.gokafka.common.storage;

import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.api.storage.VoteStore;

/**
 * A replica's store, assembled from its parts.
 *
 * @param log the log
 * @param votes the vote
 * @param snapshots the snapshot
 * @param closeParts closes the parts that need closing
 * @param onClose runs after that, even if it failed
 */
public record SimpleReplicaStore(
        PartitionLog log, VoteStore votes, SnapshotStore snapshots, Runnable closeParts, Runnable onClose)
        implements ReplicaStore {
    /** Wraps a store, replacing only its log. */
    public static ReplicaStore withLog(ReplicaStore store, PartitionLog log) {
        return new SimpleReplicaStore(log, store.votes(), store.snapshots(), store::close, () -> {});
    }

    @Override
    public void close() {
        try {
            closeParts.run();
        } finally {
            onClose.run();
        }
    }
}

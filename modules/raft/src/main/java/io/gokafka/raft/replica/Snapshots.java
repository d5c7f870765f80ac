package io.gokafka.raft.replica;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import java.util.Optional;

/** Ensures that a replica's snapshot is never replaced by an older one, whether it was taken locally or sent by a leader. Thread-safe. */
public final class Snapshots {
    private final SnapshotStore store;
    private long index;

    public Snapshots(SnapshotStore store) {
        this(store, store.load());
    }

    public Snapshots(SnapshotStore store, Optional<Snapshot> stored) {
        this.store = store;
        index = stored.map(Snapshot::index).orElse(0L);
    }

    /** Index of the stored snapshot, 0 when there is none. */
    public synchronized long index() {
        return index;
    }

    /** Stores a snapshot, or throws {@code Refused} if the stored one has a higher index. */
    public synchronized void store(Snapshot snapshot) {
        if (snapshot.index() < index) {
            throw new ConsensusException.Refused(
                    "a snapshot at index " + index + " already exists and is newer than index " + snapshot.index(),
                    null);
        }
        store.store(snapshot);
        index = snapshot.index();
    }
}

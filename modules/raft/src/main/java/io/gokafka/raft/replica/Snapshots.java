package io.gokafka.raft.replica;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import java.util.Optional;

/** Replaces a replica's snapshot only by one that is no older, whether the broker or a leader made it. Safe for several threads. */
public final class Snapshots {
    private final SnapshotStore store;
    private long index;

    public Snapshots(SnapshotStore store) {
        this(store, store.load());
    }

    Snapshots(SnapshotStore store, Optional<Snapshot> stored) {
        this.store = store;
        index = stored.map(Snapshot::index).orElse(0L);
    }

    /** Index of the stored snapshot, 0 when there is none. */
    public synchronized long index() {
        return index;
    }

    /** Stores a snapshot; refused when the stored snapshot has a higher index. */
    public synchronized void store(Snapshot snapshot) {
        if (snapshot.index() < index) {
            throw new ConsensusException.Refused(
                    "a snapshot at index " + index + " is there already, later than " + snapshot.index(), null);
        }
        store.store(snapshot);
        index = snapshot.index();
    }
}

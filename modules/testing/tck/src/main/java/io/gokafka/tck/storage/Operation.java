package io.gokafka.tck.storage;

import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;

/**
 * An operation on a replica's store.
 *
 * @param name a description for failure messages
 * @param after the store's contents once it completes. If the process dies during it, the store has these or the previous contents, or any
 *     prefix of an append
 * @param action performs the operation
 */
record Operation(String name, Replica after, Action action) {
    /** Returns the store that is open afterwards. */
    interface Action {
        ReplicaStore run(Storage storage, ReplicaStore store);
    }

    ReplicaStore run(Storage storage, ReplicaStore store) {
        return action.run(storage, store);
    }
}

package io.gokafka.tck.storage;

import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.PartitionLog;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Syncs a log as consensus does in a round with other logs. */
final class SharedSyncs {
    private SharedSyncs() {}

    /**
     * Begins a sync. The returned supplier completes it, falling back to the log's own sync if necessary, and returns the durable index.
     */
    static LongSupplier begin(PartitionLog log) {
        BegunSync begun = log.beginSharedSync().orElse(OptionalLong::empty);
        return () -> begun.await().orElseGet(log::sync);
    }
}

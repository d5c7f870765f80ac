package io.gokafka.tck.storage;

import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.PartitionLog;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Syncs a log as consensus does in a round with other logs. */
final class SharedSyncs {
    private SharedSyncs() {}

    /** Begins a sync. The result ends the sync, with a sync of the log's own where that is needed, and gives the durable index. */
    static LongSupplier begin(PartitionLog log) {
        BegunSync begun = log.beginSharedSync().orElse(OptionalLong::empty);
        return () -> begun.await().orElseGet(log::sync);
    }
}

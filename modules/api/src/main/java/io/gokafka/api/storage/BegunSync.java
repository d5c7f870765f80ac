package io.gokafka.api.storage;

import java.util.OptionalLong;

/**
 * A log's part in a sync that many logs share: see {@link PartitionLog#beginSharedSync}.
 *
 * <p><b>Threading.</b> Any one thread may wait, and need not be the thread that began the sync.
 */
public interface BegunSync {
    /**
     * Makes durable what was appended before the sync began. The first call writes for all logs that share the sync.
     *
     * @return the durable index, at least the last index at the sync's beginning. Empty when the log needs a sync of its own after all: call
     *     {@link PartitionLog#sync} then
     * @throws StorageException when the log is failed; nothing may be acknowledged
     */
    OptionalLong await();
}

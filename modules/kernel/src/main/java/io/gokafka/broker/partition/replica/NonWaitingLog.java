package io.gokafka.broker.partition.replica;

import io.gokafka.api.storage.EntryFilter;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.ForwardingPartitionLog;
import java.util.Optional;

/**
 * A log whose reads fail rather than {@linkplain IndexWaits wait for an index} to be built. Requests and periodic jobs use it, because they
 * serve many partitions and must not stall on one.
 */
final class NonWaitingLog extends ForwardingPartitionLog {
    NonWaitingLog(PartitionLog log) {
        super(log);
    }

    @Override
    public LogSlice read(long offset, long limitOffset, int maxBytes) {
        return IndexWaits.refuse(() -> super.read(offset, limitOffset, maxBytes));
    }

    @Override
    public LogSlice readEntries(long fromIndex, long toIndex, int maxBytes) {
        return IndexWaits.refuse(() -> super.readEntries(fromIndex, toIndex, maxBytes));
    }

    @Override
    public Optional<EntryPosition> entryAtIndex(long index) {
        return IndexWaits.refuse(() -> super.entryAtIndex(index));
    }

    @Override
    public Optional<EntryPosition> entryAtOffset(long offset) {
        return IndexWaits.refuse(() -> super.entryAtOffset(offset));
    }

    @Override
    public Optional<EntryPosition> entryAtTime(long timestamp) {
        return IndexWaits.refuse(() -> super.entryAtTime(timestamp));
    }

    @Override
    public boolean rewrite(long fromIndex, long toIndex, EntryFilter filter) {
        return IndexWaits.refuse(() -> super.rewrite(fromIndex, toIndex, filter));
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StoredSegment;
import io.gokafka.api.storage.TermStart;
import io.gokafka.api.storage.Vote;
import java.util.List;
import java.util.Optional;

/** One log of a {@link SharedInspection}. Its segments have no files of their own. */
record SharedLogInspection(LogImage log, LogReader reader, long salt) implements LogInspection {
    @Override
    public LogBounds bounds() {
        return log.layout().bounds(log.layout().lastIndex());
    }

    @Override
    public List<TermStart> terms() {
        return log.layout().terms().starts();
    }

    @Override
    public List<StoredSegment> segments() {
        return log.layout().segments().stream()
                .map(segment -> new StoredSegment(segment, List.of()))
                .toList();
    }

    @Override
    public LogSlice readEntries(long fromIndex, int maxBytes) {
        return reader.readEntries(fromIndex, Long.MAX_VALUE, maxBytes);
    }

    @Override
    public Vote vote() {
        return log.vote();
    }

    @Override
    public Optional<Snapshot> snapshot() {
        return SharedSnapshotStore.load(reader, salt, log.id());
    }

    @Override
    public void close() {
        // The inspection holds all that is open.
    }
}

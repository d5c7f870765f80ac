package io.gokafka.simulation.cluster;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StoredSegment;
import io.gokafka.api.storage.TermStart;
import io.gokafka.api.storage.VerifyListener;
import io.gokafka.api.storage.Vote;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Shows the {@link Disk} of a stopped broker to the offline tools. A simulated disk has no files and no damage. */
record DiskInspection(Storage storage) implements StorageInspection {
    @Override
    public Set<LogId> list() {
        return storage.list();
    }

    @Override
    public LogInspection open(LogId id) {
        return new OfLog(storage.open(id, LogConfig.DEFAULT));
    }

    @Override
    public void verify(LogId id, VerifyListener listener) {
        throw new UnsupportedOperationException("a simulated disk has no files to verify");
    }

    @Override
    public void close() {
        storage.close();
    }

    private record OfLog(ReplicaStore store) implements LogInspection {
        @Override
        public LogBounds bounds() {
            return store.log().bounds();
        }

        @Override
        public List<TermStart> terms() {
            return store.log().terms();
        }

        @Override
        public List<StoredSegment> segments() {
            throw new UnsupportedOperationException("a simulated disk has no files");
        }

        @Override
        public LogSlice readEntries(long fromIndex, int maxBytes) {
            return store.log().readEntries(fromIndex, Long.MAX_VALUE, maxBytes);
        }

        @Override
        public Vote vote() {
            return store.votes().load();
        }

        @Override
        public Optional<Snapshot> snapshot() {
            return store.snapshots().load();
        }

        @Override
        public void close() {
            store.close();
        }
    }
}

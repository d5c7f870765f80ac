package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.common.storage.SnapshotCodec;
import java.util.Optional;

/** A replica's snapshot, as a frame of the shared log. */
record SharedSnapshotStore(OpenLog log, LogReader reader, long salt) implements SnapshotStore {
    @Override
    public Optional<Snapshot> load() {
        return load(reader, salt, log.id());
    }

    static Optional<Snapshot> load(LogReader reader, long salt, LogId id) {
        return reader.snapshot(salt).map(body -> SnapshotCodec.decode(body, "the snapshot of log " + id));
    }

    @Override
    public void store(Snapshot snapshot) {
        byte[] encoded = SnapshotCodec.encode(snapshot);
        log.writer().sync(log.change(_ -> log.writer().snapshot(log.stored(), encoded)));
    }
}

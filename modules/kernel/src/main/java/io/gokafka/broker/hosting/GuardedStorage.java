package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageFigures;
import io.gokafka.api.storage.StorageScrub;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.broker.disk.SlowWrites;
import io.gokafka.common.storage.ForwardingPartitionLog;
import io.gokafka.common.storage.SimpleReplicaStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Adds safeguards to any storage plugin, whichever consensus plugin uses it. Records are quarantined before a log loses them
 * ({@link CutRecords}), and a slow disk only blocks a limited number of threads ({@link SlowWrites}).
 *
 * @param durability the metadata is fsynced even with {@link Durability#OS}, because losing a topic would also lose its fsynced records
 */
public record GuardedStorage(Storage storage, CutRecords cut, SlowWrites writes, Durability durability)
        implements Storage {
    @Override
    public ReplicaStore open(LogId id, LogConfig config) {
        ReplicaStore store = storage.open(id, config);
        return new SimpleReplicaStore(
                guard(id, store.log()), guard(store.votes()), store.snapshots(), store::close, () -> {});
    }

    private PartitionLog guard(LogId id, PartitionLog log) {
        return new ForwardingPartitionLog(log) {
            @Override
            public LogBounds append(long firstIndex, List<ByteBuffer> batches) {
                LogBounds bounds = writes.run(() -> log.append(firstIndex, batches));
                if (durability == Durability.OS && id.equals(LogId.CLUSTER)) {
                    var _ = sync();
                }
                return bounds;
            }

            @Override
            public Optional<BegunSync> beginSharedSync() {
                return writes.run(log::beginSharedSync).map(begun -> () -> writes.sync(begun::await));
            }

            @Override
            public long sync() {
                return writes.sync(log::sync);
            }

            @Override
            public void truncateSuffix(long fromIndex) {
                cut.keep(id, log, fromIndex);
                log.truncateSuffix(fromIndex);
            }

            // The leader has deleted the entries before its first index, so those are not kept.
            @Override
            public void reset(long firstIndex, long startOffset, long previousTerm) {
                cut.keep(id, log, Math.max(firstIndex, log.bounds().firstIndex()));
                log.reset(firstIndex, startOffset, previousTerm);
            }
        };
    }

    private VoteStore guard(VoteStore votes) {
        return new VoteStore() {
            @Override
            public Vote load() {
                return votes.load();
            }

            @Override
            public void store(Vote vote) {
                writes.run(() -> {
                    votes.store(vote);
                    return vote;
                });
            }
        };
    }

    /** Quarantines the newest records of a closed log. */
    public void keepEnd(LogId id) {
        try (ReplicaStore store = storage.open(id, LogConfig.DEFAULT)) {
            cut.keepEnd(id, store.log());
        }
    }

    @Override
    public Set<LogId> list() {
        return storage.list();
    }

    @Override
    public void delete(LogId id) {
        storage.delete(id);
    }

    @Override
    public Optional<Path> setAside(LogId id) {
        return storage.setAside(id);
    }

    @Override
    public Map<LogId, Path> keptAside() {
        return storage.keptAside();
    }

    @Override
    public void discardAside(LogId id) {
        storage.discardAside(id);
    }

    @Override
    public void onFailure(Consumer<StorageException> listener) {
        storage.onFailure(listener);
    }

    @Override
    public Optional<StorageFigures> figures() {
        return storage.figures();
    }

    @Override
    public boolean sharesFiles() {
        return storage.sharesFiles();
    }

    @Override
    public long heldBackBytes() {
        return storage.heldBackBytes();
    }

    @Override
    public void watchDisk(BooleanSupplier isFull) {
        storage.watchDisk(isFull);
    }

    @Override
    public Optional<StorageScrub> scrub() {
        return storage.scrub();
    }

    @Override
    public boolean canCompact() {
        return storage.canCompact();
    }

    @Override
    public void close() {
        storage.close();
    }
}

package io.gokafka.simulation.cluster;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.common.storage.ForwardingPartitionLog;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.simulation.runtime.Waits;
import io.gokafka.simulation.world.Scheduler;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The logs of one machine, in memory. A sync takes simulated time, and a crash loses some of the entries that were not synced. */
final class Disk {
    private static final int SEGMENT_BYTES = 1_000;
    private static final long USUAL_SYNC_NANOS = 600_000;
    private static final long SLOW_SYNC_NANOS = 300_000_000;

    private final Scheduler chance;
    private InMemoryStorageProvider memory = new InMemoryStorageProvider();
    private int crashes;
    private boolean slow;
    private long delayNanos;
    private boolean full;
    private boolean stalled;
    private String name = "disk";
    private int copies;

    Disk(Scheduler chance) {
        this.chance = chance;
    }

    Storage open() {
        return new SlowStorage(
                memory.open(new StorageContext(place(), Settings.defaults(), java.time.Clock.systemUTC())));
    }

    private Path place() {
        return Path.of(name + "-after-" + crashes + "-crashes");
    }

    void crash() {
        Path before = place();
        crashes++;
        memory.copyAfterCrash(before, place(), log -> chance.between(log.durableIndex(), log.lastIndex() + 1));
    }

    /**
     * Does what a storage engine does with an invalid tail after a crash: puts all logs in doubt.
     *
     * @param wasSynced whether the tail is corrupt rather than torn, so that it takes fsynced entries with it
     */
    void discardTail(boolean wasSynced) {
        try (Storage storage =
                memory.open(new StorageContext(place(), Settings.defaults(), java.time.Clock.systemUTC()))) {
            for (LogId id : storage.list()) {
                ReplicaStore store = storage.open(id, LogConfig.DEFAULT);
                store.votes().store(store.votes().load().inDoubt());
                if (wasSynced) {
                    dropLastEntries(store);
                }
            }
        }
    }

    /** Entries were written before the snapshot or the compaction that covers them, so those stay. */
    private void dropLastEntries(ReplicaStore store) {
        PartitionLog log = store.log();
        long covered = Math.max(
                Math.max(log.bounds().firstIndex(), log.compactedIndex()),
                store.snapshots().load().map(Snapshot::index).orElse(0L));
        long from = Math.max(covered + 1, log.bounds().lastIndex() + 1 - chance.below(8));
        log.entryAtIndex(from).filter(entry -> entry.index() == from).ifPresent(_ -> log.truncateSuffix(from));
    }

    /** A snapshot of what is durable now. */
    Disk copy() {
        Disk copy = new Disk(chance);
        copy.memory = memory;
        copy.name = name + "." + ++copies;
        memory.copyDurable(place(), copy.place());
        return copy;
    }

    void stalled(boolean now) {
        stalled = now;
    }

    /** Returns when the disk is not stalled, after the delay of a sync. */
    void awaitAnswer() {
        if (delayNanos > 0) {
            Waits.exactly(delayNanos);
        }
        while (stalled) {
            Waits.exactly(SLOW_SYNC_NANOS);
        }
    }

    void erase() {
        memory = new InMemoryStorageProvider();
    }

    void slow(boolean now) {
        slow = now;
    }

    /** Makes each sync so much longer. */
    void delaySyncs(Duration delay) {
        delayNanos = delay.toNanos();
    }

    void full(boolean now) {
        full = now;
    }

    boolean isFull() {
        return full;
    }

    private void awaitSync() {
        Waits.exactly(syncNanos());
        awaitAnswer();
    }

    private long syncNanos() {
        return chance.between(1, slow ? SLOW_SYNC_NANOS : USUAL_SYNC_NANOS);
    }

    private final class SlowStorage implements Storage {
        private final Storage storage;

        SlowStorage(Storage storage) {
            this.storage = storage;
        }

        @Override
        public Set<LogId> list() {
            return storage.list();
        }

        @Override
        public ReplicaStore open(LogId id, LogConfig config) {
            ReplicaStore store = storage.open(id, withSmallSegments(config));
            return new SimpleReplicaStore(
                    slow(store.log()), slow(store.votes()), store.snapshots(), store::close, () -> {});
        }

        @Override
        public void delete(LogId id) {
            storage.delete(id);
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

    /** A run writes kilobytes. Compaction only takes closed segments. */
    private static LogConfig withSmallSegments(LogConfig config) {
        return new LogConfig(SEGMENT_BYTES, config.segmentAge());
    }

    private PartitionLog slow(PartitionLog log) {
        return new ForwardingPartitionLog(log) {
            @Override
            public void reconfigure(LogConfig config) {
                log.reconfigure(withSmallSegments(config));
            }

            @Override
            public long sync() {
                awaitSync();
                return log.sync();
            }

            @Override
            public Optional<BegunSync> beginSharedSync() {
                if (chance.between(0, 4) == 0) {
                    return Optional.empty();
                }
                long doneAt = System.nanoTime() + syncNanos();
                long wanted = log.bounds().lastIndex();
                return Optional.of(() -> {
                    if (doneAt > System.nanoTime()) {
                        Waits.exactly(doneAt - System.nanoTime());
                    }
                    awaitAnswer();
                    return chance.between(0, 8) == 0
                            ? OptionalLong.empty()
                            : OptionalLong.of(Math.min(wanted, log.sync()));
                });
            }
        };
    }

    private VoteStore slow(VoteStore votes) {
        return new VoteStore() {
            @Override
            public Vote load() {
                return votes.load();
            }

            @Override
            public void store(Vote vote) {
                awaitSync();
                votes.store(vote);
            }
        };
    }
}

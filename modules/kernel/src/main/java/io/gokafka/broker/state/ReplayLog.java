package io.gokafka.broker.state;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.replica.UnsavedEntries;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A state machine's view of its replica: replaying committed records, proposing new ones, and taking snapshots to keep the log short.
 *
 * <p>Threading: confined to the state machine's thread, except that any thread may call {@link #propose} and {@link #fail}.
 */
public final class ReplayLog {
    private static final System.Logger LOG = System.getLogger(ReplayLog.class.getName());
    private static final int READ_BYTES = 1 << 20;
    private static final long SNAPSHOT_AFTER_BYTES = 8L << 20;
    /** A quiet log would take years to reach the byte threshold, and would add a segment every week. */
    private static final long SNAPSHOT_AFTER_MILLIS = Duration.ofDays(1).toMillis();

    private static final long NO_TIME = Long.MIN_VALUE;

    /** The number of entries retained before a snapshot, so that a slightly lagging replica does not need the snapshot. */
    private static final long ENTRIES_KEPT = 1000;

    private final Replica replica;
    private long bytesSinceSnapshot;
    private long snapshotIndex;

    /** The timestamp of the last batch before the snapshot, or else of the first replayed batch. */
    private long snapshotTime = NO_TIME;

    private long replayedTime = NO_TIME;

    /** Wraps the log of a replica. */
    public ReplayLog(Replica replica) {
        this.replica = replica;
    }

    String name() {
        return replica.id().value();
    }

    Optional<Snapshot> snapshot() {
        return replica.snapshot();
    }

    /** Sets the callback that the broker invokes, on any thread, to request a {@linkplain #saveEarly snapshot}. */
    void onSnapshotRequest(Runnable request) {
        replica.setUnsaved(new UnsavedEntries(request));
    }

    void snapshotTaken(long index, int stateBytes) {
        replica.unsaved().saved(stateBytes);
        snapshotIndex = index;
        bytesSinceSnapshot = 0;
        snapshotTime = replayedTime;
    }

    /** Proposes a batch that was decided on the state as of the given term. */
    Proposal propose(RecordBatch batch, long term) {
        return replica.propose(batch, term);
    }

    /** Confirms leadership; see {@link io.gokafka.api.consensus.ReplicaGroup#readBarrier}. */
    CompletableFuture<Long> readBarrier() {
        return replica.readBarrier();
    }

    /**
     * Replays some entries and returns the index of the last one. Replays nothing if the log has been reset past them by a snapshot, which
     * the state machine is about to receive.
     */
    long replay(long from, long to, Consumer<Record> target) {
        EntryRun entries;
        try {
            entries = EntryVerifier.read(replica.waitingLog(), from, to, READ_BYTES);
        } catch (OffsetOutOfRangeException | StorageException e) {
            if (replica.log().bounds().firstIndex() > from) {
                return from - 1;
            }
            throw e;
        }
        bytesSinceSnapshot += entries.bytes().remaining();
        return replay(from, entries, target);
    }

    private long replay(long from, EntryRun entries, Consumer<Record> target) {
        long index = entries.firstIndex() - 1;
        for (RecordBatch batch : entries.batches()) {
            if (!batch.isControl()) {
                batch.records().forEach(target);
                replayedTime = batch.maxTimestamp();
                snapshotTime = snapshotTime == NO_TIME ? replayedTime : snapshotTime;
            }
            index += batch.entries();
            replica.unsaved().add(batch.sizeInBytes());
        }
        if (index < from) {
            throw new IllegalStateException("committed entry " + from + " of " + name() + " is not in its log");
        }
        return index;
    }

    boolean isSnapshotDue(long appliedIndex) {
        return (bytesSinceSnapshot >= SNAPSHOT_AFTER_BYTES || isSnapshotOld()) && appliedIndex > snapshotIndex;
    }

    /** A wrong clock only causes an early snapshot. */
    private boolean isSnapshotOld() {
        return Math.abs(replayedTime - snapshotTime) >= SNAPSHOT_AFTER_MILLIS;
    }

    /** The group may reject the snapshot if it is closed or has just received another. That is harmless, because saving is retried. */
    void saveSnapshot(long appliedIndex, byte[] image) {
        if (appliedIndex <= snapshotIndex) {
            return;
        }
        try {
            var _ = replica.saveSnapshot(appliedIndex, image); // a failed replica needs no snapshot
            // A replica that is missing entries from before an old snapshot is more than slightly behind.
            long firstKept = Math.max(appliedIndex - ENTRIES_KEPT, isSnapshotOld() ? snapshotIndex : 0);
            snapshotTaken(appliedIndex, image.length);
            dropPrefix(Math.max(1, firstKept));
        } catch (ConsensusException e) {
            logRefusal(appliedIndex, e);
        }
    }

    private void dropPrefix(long firstIndex) {
        try {
            var _ = replica.log().entryAtIndex(firstIndex); // or the group's thread would block on indexing
            replica.dropPrefix(firstIndex);
        } catch (NotIndexedException _) {
            // The next snapshot drops the entries.
        }
    }

    /** Saves a snapshot only to speed up the next startup. The log keeps its entries for lagging replicas. */
    void saveEarly(long appliedIndex, byte[] image) {
        replica.unsaved().saved(image.length);
        try {
            var _ = replica.saveSnapshot(appliedIndex, image);
        } catch (ConsensusException e) {
            logRefusal(appliedIndex, e);
        }
    }

    private void logRefusal(long index, ConsensusException refusal) {
        LOG.log(Level.INFO, "Skipped the snapshot of {0} at index {1}: {2}", name(), index, refusal.getMessage());
    }

    void fail(Throwable fault) {
        replica.fail(fault);
    }
}

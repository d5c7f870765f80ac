package io.gokafka.broker.partition.state;

import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.compaction.CompactionHistory;
import io.gokafka.broker.partition.replica.UnsavedEntries;
import io.gokafka.broker.partition.state.SnapshotSaver.Image;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.storage.BatchHeader;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link PartitionState} in step with a log. The state has every appended entry, committed or not. After a truncation the state is rebuilt
 * from the last snapshot and the log. {@link CommittedPositions} holds what must wait for a commit, and {@link SnapshotSchedule} saves the state.
 *
 * <p>Threading: called by the thread that changes the log, and by the Raft group's thread. This object's lock guards the state and both helpers.
 */
public final class StateTracker implements ObservedLog.Observer, ReplicaListener, LogView {
    private static final int SCAN_BYTES = 1 << 20;

    /** A rebuild replaces this object and never empties it, because other threads read its tables without the lock. */
    private PartitionState state;

    private final CommittedPositions positions = new CommittedPositions();
    private final CommittedBytes committedBytes = new CommittedBytes();
    private final PartitionLog log;
    private final SnapshotStore snapshots;
    private final InstantSource clock;
    private final SnapshotSaver saver;
    private final SnapshotSchedule schedule;
    private final UnsavedEntries unsaved = new UnsavedEntries(this::saveSoon);
    private final TableBudget.Share budget;

    /** See {@link LogView#compactedAwayBelow}. Never decreases, and is raised before the transactions are dropped from the table. */
    private volatile long compactedAwayBelow;

    /** The last index that {@link #state} covers, committed or not. Only a rebuild can lower it. */
    private long seenIndex;

    /** The last commit index passed to {@link #onCommit}; 0 before the first. */
    private long commitIndex;

    private @Nullable Runnable afterNextAppend;

    private volatile BooleanSupplier isLive = () -> false;

    /** Set by a truncation, a log reset or an installed snapshot. {@link #state} is then out of date until the next rebuild. */
    private boolean stale;

    /** Freezes the last stable offset during a rebuild, because a partly read log could make that offset too high. */
    private boolean rebuilding;

    /** Creates a tracker whose tables count in no broker's budget. */
    StateTracker(PartitionLog log, SnapshotStore snapshots, InstantSource clock, SnapshotSaver saver) {
        this(log, snapshots, clock, saver, TableBudget.unbounded().share(""));
    }

    /** Creates a tracker, and reads the log. {@code budget} counts the sizes of the tables. */
    public StateTracker(
            PartitionLog log,
            SnapshotStore snapshots,
            InstantSource clock,
            SnapshotSaver saver,
            TableBudget.Share budget) {
        this.budget = budget;
        this.log = log;
        this.snapshots = snapshots;
        this.clock = clock;
        this.state = new PartitionState(clock);
        this.saver = saver;
        this.schedule = new SnapshotSchedule(saver, unsaved);
        rebuild();
    }

    public UnsavedEntries unsaved() {
        return unsaved;
    }

    /** The producers, in step with everything appended. */
    public synchronized ProducerTable producers() {
        return current().producers();
    }

    /** The idempotency keys, in step with everything appended. */
    public synchronized KeyTable keys() {
        return current().keys();
    }

    /** Throws {@code OVERLOADED} unless there is room for a new idempotency key. The error names the partition. */
    public void admitKey(String partition) {
        budget.admitKey(partition);
    }

    /** The first offset that clients see. Any stored records below it are the remainder of a batch or are about to be dropped. */
    @Override
    public long logStart() {
        long stored = log.bounds().startOffset();
        boolean isRestTiered = stored <= positions.tier().end();
        return isRestTiered ? positions.logStart() : Math.max(positions.logStart(), stored);
    }

    @Override
    public long committedLogStart() {
        return positions.logStart();
    }

    @Override
    public long localStart() {
        return Math.max(log.bounds().startOffset(), Math.max(positions.tier().localStart(), positions.logStart()));
    }

    @Override
    public TierList tier() {
        return positions.tier();
    }

    /** See {@link CommittedPositions#localStartIndex}. */
    public long localStartIndex() {
        return positions.localStartIndex();
    }

    /** {@inheritDoc} Never below the log start offset, which may pass an open transaction. */
    @Override
    public long stableOffset(long highWatermark) {
        return Math.max(logStart(), positions.stableOffset(highWatermark));
    }

    /** Whether there may be an open transaction; cheap. */
    public boolean hasOpenTransaction() {
        return positions.hasOpenTransaction();
    }

    /** The transactions, in step with everything appended. */
    public synchronized TransactionTable transactions() {
        return current().transactions();
    }

    @Override
    public boolean hasAbortedFrom(long offset) {
        return transactions().hasAbortedFrom(offset);
    }

    @Override
    public long abortMarkerFrom(long offset, int passedOver) {
        return transactions().abortMarkerFrom(offset, passedOver);
    }

    @Override
    public List<AbortedTransaction> aborted(Iterator<BatchHeader> batches) {
        return transactions().aborted(batches).stream()
                .sorted(Comparator.comparingLong(TransactionTable.Aborted::firstOffset))
                .map(each -> new AbortedTransaction(each.producerId(), each.firstOffset()))
                .toList();
    }

    @Override
    public long compactedAwayBelow() {
        return compactedAwayBelow;
    }

    /**
     * Forgets the aborted transactions that compaction has made obsolete.
     *
     * @param compactedTo the offset up to which this replica has compacted its log
     */
    public synchronized void forgetCompacted(long compactedTo, CompactionMark mark) {
        long offset = TransactionTable.obsoleteBelow(compactedTo, mark);
        TransactionTable table = transactions();
        if (table.abortMarkerFrom(0, 0) < offset) {
            compactedAwayBelow = Math.max(compactedAwayBelow, offset); // first: readers check it after the table
            table.startsAt(offset);
            countTables();
        }
    }

    /** This partition's share of the broker's budget for tables. */
    public TableBudget.Share budget() {
        return budget;
    }

    /** Whether a batch fits the producer budget: it has no producer ID, its producer is known, or there is room for another. Cheap. */
    public boolean hasRoomFor(RecordBatch batch) {
        return batch.producerId() == RecordBatch.NO_PRODUCER_ID || budget.hasRoomForProducer(batch, producers());
    }

    /** Sets the test for whether the replica has caught up, so that its appends are new batches rather than history. It must not block. */
    public void setLiveWhen(BooleanSupplier hasCaughtUp) {
        isLive = hasCaughtUp;
    }

    private void countTables() {
        budget.setAborted(state.transactions().abortedCount());
        budget.setKeys(state.keys().size());
        budget.producers().enforce(state.producers(), isLive);
    }

    /** Up to where the log is to be compacted. */
    public CompactionMark compactionMark() {
        return positions.compactionMark();
    }

    @Override
    public long compactedTo() {
        return Math.max(positions.compactionMark().upTo(), positions.copy().gapsBelow());
    }

    /** The mirroring state that can be read without the lock; cheap. */
    public CopyPositions copy() {
        return positions.copy();
    }

    /** The mirroring state, including uncommitted entries; empty if the log was never written as a copy. */
    public synchronized Optional<CopyHistory> copyHistory() {
        return Optional.ofNullable(current().copy());
    }

    /** The compaction marks, including uncommitted ones. */
    public synchronized CompactionHistory compactionHistory() {
        return current().compaction();
    }

    /** How much is committed: see {@link CommittedBytes}. */
    @Override
    public long committedBytes() {
        return committedBytes.total();
    }

    @Override
    public synchronized void onAppend(LogBounds after, List<ByteBuffer> batches) {
        if (stale) {
            rebuild(); // now, while there is little to read, and not when this replica becomes leader
        }
        List<RecordBatch> appended = new ArrayList<>(batches.size());
        long index = after.lastIndex();
        for (ByteBuffer each : batches) {
            RecordBatch batch = RecordBatch.at(each);
            appended.add(batch);
            index -= batch.entries();
        }
        for (RecordBatch batch : appended) {
            index += batch.entries();
            if (batch.takesOffsets()) {
                committedBytes.appended(batch.baseOffset(), batch.sizeInBytes());
            }
            note(index, batch);
        }
        countTables();
        Runnable once = afterNextAppend;
        if (once != null) {
            afterNextAppend = null;
            once.run();
        }
        schedule.afterAppend(after.lastIndex(), state);
    }

    /** Runs an action once, after the next append and on the appending thread. The action must not block. */
    public synchronized void afterNextAppend(Runnable action) {
        afterNextAppend = action;
    }

    @Override
    public synchronized void onRewrite() {
        stale = true;
        schedule.dropUncommitted();
        positions.forgetUncommitted();
        committedBytes.rewritten();
    }

    @Override
    public void onRole(Role role) {
        // the state depends on the log alone
    }

    @Override
    public synchronized void onCommit(long index, long highWatermark) {
        commitIndex = index;
        committedBytes.committed(highWatermark);
        positions.committed(index, state.transactions());
        countTables();
        schedule.committed(index);
    }

    @Override
    public synchronized void onSnapshot(Snapshot snapshot) {
        stale = true;
        schedule.dropUncommitted();
        PartitionState given = new PartitionState(clock);
        given.restore(snapshot.state());
        positions.restored(given);
        positions.updateStableOffset(given.transactions());
    }

    @Override
    public void onFailure(Throwable fault) {
        // nothing to save: the next start reads the log
    }

    /** Expires idle producers and old idempotency keys, and takes a snapshot after heavy turnover so that a replay after a crash does not bring them back. */
    public synchronized void forgetSilent(long now, Duration silence) {
        if (now != BrokerClock.UNKNOWN) {
            producers().seenBy(Math.max(now, clock.millis()));
        }
        producers().forgetSilentSince(now - silence.toMillis());
        producers().forgetSurplus(now);
        keys().expire(now);
        producers().limitExpired(budget.producers().expiredPerTable());
        countTables();
        if (schedule.isOutdatedBy(state.producers())) {
            saveSoon();
        }
    }

    /** Saves a snapshot soon, so that more of the log can be dropped. With uncommitted entries, the image is taken after the next append. */
    public synchronized void saveSoon() {
        if (isAllCommitted(commitIndex)) {
            schedule.saveCommitted(seenIndex, state);
        } else {
            schedule.want();
        }
    }

    /** Saves the state at shutdown, provided that the whole log is committed. */
    public void saveAtClose(long committed) {
        Image last;
        synchronized (this) {
            if (!isAllCommitted(committed)) {
                return;
            }
            last = new Image(seenIndex, state.image());
        }
        saver.now(last); // without the lock: the group's thread may want it
    }

    /** Releases the partition's share of the broker's budget. Nothing may be appended afterwards. */
    public synchronized void release() {
        budget.close();
    }

    private boolean isAllCommitted(long committed) {
        long last = log.bounds().lastIndex();
        return !stale && last == committed && last == seenIndex && last > 0;
    }

    /**
     * Applies a batch, unless a rebuild has read the batch before its append was reported.
     *
     * @param index the last index that the batch covers
     */
    private void note(long index, RecordBatch batch) {
        if (index <= seenIndex) {
            return;
        }
        boolean ofTransaction = batch.isTransactional();
        if (ofTransaction && batch.isControl()) {
            positions.markerAppended(index, batch, state.transactions());
        }
        TierList tiered = state.tier();
        state.apply(batch);
        if (!batch.takesOffsets()
                && !tiered.equals(state.tier())
                && positions.tierChanged(index, tiered, state.tier())) {
            schedule.want();
        }
        if ((ofTransaction || !batch.takesOffsets()) && !rebuilding) { // a mark of compaction may end transactions too
            positions.updateStableOffset(state.transactions());
        }
        if (!batch.takesOffsets() && positions.controlAppended(index, batch)) {
            schedule.want(); // records are removed only once a snapshot knows of the batch
        }
        CopyHistory copy = state.copy();
        if (copy != null) {
            positions.copy().appended(index, copy);
        }
        seenIndex = index;
        schedule.applied(batch.sizeInBytes());
    }

    private PartitionState current() {
        if (stale) {
            rebuild();
        }
        return state;
    }

    /** Rebuilds the state from the snapshot and the entries after it. A snapshot that is ahead of the log covers the whole log. */
    private void rebuild() {
        rebuilding = true;
        Optional<Snapshot> snapshot = snapshots.load();
        state = new PartitionState(clock, budget::hasMemoryForKey);
        byte[] saved = snapshot.map(Snapshot::state).orElse(new byte[0]);
        state.restore(saved);
        budget.setProducers(state.producers());
        positions.forgetUncommitted();
        positions.restored(state);
        LogBounds bounds = log.bounds();
        seenIndex =
                Math.max(bounds.firstIndex() - 1, snapshot.map(Snapshot::index).orElse(0L));
        schedule.restored(saved.length);
        while (seenIndex < bounds.lastIndex()) {
            scan(bounds.lastIndex());
            countTables();
        }
        positions.committed(commitIndex, state.transactions());
        positions.updateStableOffset(state.transactions());
        countTables();
        rebuilding = false;
        stale = false;
    }

    private void scan(long to) {
        long before = seenIndex;
        EntryRun read = EntryVerifier.read(log, before + 1, to, SCAN_BYTES);
        long index = read.firstIndex() - 1;
        for (RecordBatch batch : read.batches()) {
            index += batch.entries();
            note(index, batch);
        }
        if (seenIndex == before) {
            throw new IllegalStateException("the log has no entry " + (before + 1) + " although it ends at " + to);
        }
    }
}

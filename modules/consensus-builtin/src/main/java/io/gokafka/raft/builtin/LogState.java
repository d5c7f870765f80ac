package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.TermStart;
import io.gokafka.common.storage.SnapshotCheck;
import io.gokafka.raft.message.VotersValue;
import io.gokafka.raft.replica.InvariantBroken;
import io.gokafka.raft.replica.LogSyncer;
import io.gokafka.raft.replica.LogVoters;
import io.gokafka.raft.replica.PurgeCheck;
import io.gokafka.raft.replica.UncleanElection;
import io.gokafka.raft.rules.LogEnd;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A replica's view of its log: bounds, durable index, commit index and voters. All changes of the log go through this class. Confined to
 * the group's thread.
 */
final class LogState implements AppendCheck.LogView {
    private record End(long index, long nextOffset) {}

    private final PartitionLog log;
    private final LogVoters logVoters;
    /** The end offsets of recently appended entries, in index order, so that advancing the commit index need not read the log. */
    private final Deque<End> uncommitted = new ArrayDeque<>();

    /** The log's bounds, refreshed after each change made through this class. */
    private LogBounds bounds;

    /** The highest index that counts as durable locally. Never above the last index, and lowered only by a truncation or a reset. */
    private long durable;

    /**
     * The highest index known to be committed. Never decreases and is never above the last index, but may be above {@link #durable}, since
     * a majority need not include this replica. Not persisted: see {@link #committedAtStart}.
     */
    private long commit;

    /** The Kafka offset that follows the entry at {@link #commit}. The two always change together. */
    private long highWatermark;

    /**
     * The latest voters in the log, preferred leader first. They take effect when appended, not when committed, so a truncation can revert
     * them.
     */
    private List<BrokerId> voters;

    private final PurgeCheck purges = new PurgeCheck();

    /** Set once by {@link #caughtUp}, and never cleared while the replica is open. */
    private volatile boolean hasCaughtUp;

    /** @throws CorruptLogException when no snapshot covers the entries that were dropped from the log */
    LogState(PartitionLog log, LogVoters logVoters, Optional<Snapshot> snapshot) {
        this.log = log;
        this.logVoters = logVoters;
        bounds = log.bounds();
        SnapshotCheck.gap(bounds, snapshot).ifPresent(gap -> {
            throw new CorruptLogException(gap);
        });
        durable = bounds.durableIndex();
        commit = committedAtStart(snapshot);
        highWatermark = nextOffsetOf(commit);
        voters = logVoters.latest(snapshot);
    }

    /** Records that the log durably holds everything that the leader had committed when this replica started following it. */
    void caughtUp() {
        if (!hasCaughtUp) { // spares each flush a volatile write
            hasCaughtUp = true;
        }
    }

    /** Safe to call from any thread. */
    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /**
     * The commit index after a restart. Dropped entries and those covered by the snapshot are known to be committed. However, a crash can
     * leave a leader's snapshot next to an old log that was not reset yet, so the snapshot counts only if the log has its term at its
     * index.
     */
    private long committedAtStart(Optional<Snapshot> snapshot) {
        long dropped = bounds.firstIndex() - 1;
        return snapshot.filter(s -> s.index() > dropped && termAt(s.index()) == s.term())
                .map(Snapshot::index)
                .orElse(dropped);
    }

    @Override
    public long firstIndex() {
        return bounds.firstIndex();
    }

    @Override
    public long lastIndex() {
        return bounds.lastIndex();
    }

    @Override
    public long termAt(long index) {
        return index == bounds.lastIndex() ? bounds.lastTerm() : log.termAt(index);
    }

    @Override
    public long firstIndexOfTermAt(long index) {
        long first = bounds.firstIndex();
        for (TermStart start : log.terms()) {
            if (start.index() <= index) {
                first = start.index();
            }
        }
        return first;
    }

    LogBounds bounds() {
        return bounds;
    }

    LogEnd end() {
        return new LogEnd(bounds.lastTerm(), bounds.lastIndex());
    }

    long endOffset() {
        return bounds.endOffset();
    }

    long durable() {
        return durable;
    }

    long commit() {
        return commit;
    }

    long highWatermark() {
        return highWatermark;
    }

    List<BrokerId> voters() {
        return voters;
    }

    /** Appends batches whose term is already set. The log assigns their base offsets. */
    void append(List<ByteBuffer> batches) {
        long index = bounds.lastIndex();
        bounds = log.append(index + 1, batches);
        for (ByteBuffer bytes : batches) {
            RecordBatch batch = RecordBatch.at(bytes);
            index += batch.entries();
            uncommitted.addLast(new End(index, batch.nextOffset()));
            VotersValue.of(batch).ifPresent(v -> voters = v); // in force when appended (Raft dissertation, 4.1)
        }
    }

    /** See {@link PurgeCheck}. */
    void checkNotOutdated(long purgedBelow) {
        purges.beforeAppend(bounds.startOffset(), bounds.endOffset(), purgedBelow);
    }

    /** Removes uncommitted entries that conflict with the log of the leader of {@code term}. */
    void truncate(long fromIndex, long term, LogSyncer syncer) {
        if (fromIndex <= commit) {
            throw diverged(fromIndex, term);
        }
        syncer.quiesce();
        log.truncateSuffix(fromIndex);
        bounds = log.bounds();
        durable = Math.min(durable, bounds.lastIndex());
        while (!uncommitted.isEmpty() && uncommitted.getLast().index() >= fromIndex) {
            uncommitted.removeLast();
        }
        voters = logVoters.latest();
    }

    /** Empties the log, and restarts it where the leader's log begins. */
    void reset(long firstIndex, long startOffset, long previousTerm, long term, LogSyncer syncer) {
        if (commit >= firstIndex) {
            throw diverged(firstIndex, term);
        }
        syncer.quiesce();
        log.reset(firstIndex, startOffset, previousTerm);
        bounds = log.bounds();
        durable = bounds.lastIndex();
        uncommitted.clear();
        commit = firstIndex - 1;
        highWatermark = startOffset;
        voters = logVoters.latest();
    }

    /** The exception to throw when the log of the leader of {@code term} conflicts with committed entries. */
    RuntimeException diverged(long index, long term) {
        return UncleanElection.diverged(index, term, bounds.lastTerm(), commit);
    }

    void dropPrefix(long firstIndex) {
        log.dropPrefix(firstIndex);
        bounds = log.bounds();
    }

    /** An fsync has made the log durable up to an index. */
    void durableUpTo(long index) {
        durable = Math.max(durable, Math.min(index, bounds.lastIndex()));
    }

    /** Advances the commit index, and returns whether the index moved. */
    boolean commitTo(long index) {
        if (index <= commit) {
            return false;
        }
        highWatermark = nextOffsetOf(index);
        commit = index;
        return true;
    }

    /** The voters as of an index. */
    List<BrokerId> votersAt(long index) {
        long term = termAt(index);
        return term == bounds.lastTerm() ? voters : logVoters.ofTerm(term);
    }

    /** The offset after an entry. For an entry in a hole, the offset after the hole: a hole stands only for committed entries. */
    long nextOffsetOf(long index) {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index() < index) {
            uncommitted.removeFirst();
        }
        if (!uncommitted.isEmpty() && uncommitted.getFirst().index() == index) {
            return uncommitted.getFirst().nextOffset();
        }
        if (index == bounds.lastIndex()) {
            return bounds.endOffset();
        }
        if (index == bounds.firstIndex() - 1) {
            return bounds.startOffset();
        }
        // Read the next entry's base offset instead, so that startup needs no entry that the snapshot covers.
        return log.entryAtIndex(index + 1)
                .map(next -> next.index() > index ? next.baseOffset() : next.nextOffset())
                .orElseThrow(() -> new InvariantBroken("the log has no entry at index " + index));
    }
}

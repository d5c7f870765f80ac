package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.TermStart;
import io.gokafka.api.storage.support.SnapshotCheck;
import io.gokafka.raft.message.VotersValue;
import io.gokafka.raft.rules.AppendCheck;
import io.gokafka.raft.rules.LogEnd;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A replica's view of its log: bounds, durable index, commit index and voters. All changes of the log go through this class. For the group's thread.
 */
final class LogState implements AppendCheck.LogView {
    private record End(long index, long nextOffset) {}

    private final PartitionLog log;
    private final LogVoters logVoters;
    /** The ends of the uncommitted entries, so that a commit need not read the log. */
    private final Deque<End> uncommitted = new ArrayDeque<>();

    private LogBounds bounds;
    private long durable;
    private long commit;
    private long highWatermark;
    private List<BrokerId> voters;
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

    /** Notes that the log has durable all entries that the leader had committed when this replica began to follow. */
    void caughtUp() {
        if (!hasCaughtUp) { // spares each flush a volatile write
            hasCaughtUp = true;
        }
    }

    /** For any thread. */
    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /**
     * Dropped entries and a snapshot's entries are committed. But a crash may leave a leader's snapshot beside an old log that was not reset yet. So
     * the snapshot counts only when the log has the snapshot's term at the snapshot's index.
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

    /** Appends batches that have their term; their base offsets are set. */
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

    /** The failure for a log of the leader of a term that differs from committed entries. */
    RuntimeException diverged(long index, long term) {
        return UncleanElection.diverged(index, term, bounds.lastTerm(), commit);
    }

    void dropPrefix(long firstIndex) {
        log.dropPrefix(firstIndex);
        bounds = log.bounds();
    }

    /** A sync has made the log durable up to an index. */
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
        // The next entry tells the same, and a start needs no entry that the snapshot covers.
        return log.entryAtIndex(index + 1)
                .map(next -> next.index() > index ? next.baseOffset() : next.nextOffset())
                .orElseThrow(() -> new InvariantBroken("the log has no entry at index " + index));
    }
}

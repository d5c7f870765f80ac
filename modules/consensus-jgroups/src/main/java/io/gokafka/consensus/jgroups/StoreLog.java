package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.VotersEntry;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.SnapshotCheck;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.LogSyncer;
import io.gokafka.raft.replica.LogVoters;
import io.gokafka.raft.replica.Mailbox;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Snapshots;
import io.gokafka.raft.replica.StoredVote;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jgroups.Address;
import org.jgroups.protocols.raft.Log;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The library's {@link Log} on a {@link ReplicaStore}. The command of an entry is a record batch, so records are stored once.
 *
 * <p><b>Durability.</b> Appends become durable only through {@link #requestSync} and {@link #flush}, and this replica counts towards a
 * majority only up to {@link #durable()}. The library logs and swallows some exceptions, so both methods rethrow a failed log write.
 *
 * <p><b>Threading.</b> For the group's thread. No thread that calls it is ever interrupted.
 */
final class StoreLog implements Log {
    private record End(long index, long nextOffset) {}

    private final StoredVote votes;
    private final Doubt doubt;
    private final PartitionLog log;
    private final LogVoters logVoters;
    private final Snapshots snapshots;
    private final boolean syncs;
    private final LogSyncer syncer;

    /** The last index and next offset of recently appended entries, in log order, so that the high watermark needs no log read. */
    private final Deque<End> ends = new ArrayDeque<>();

    /** The log's bounds, cached and refreshed by every {@link #change}. */
    private LogBounds bounds;

    /** The latest voters in the log, committed or not. Truncation can revert them. */
    private List<BrokerId> voters;

    /**
     * The commit index, which is not persisted: it restarts from the snapshot, or from just before the log's start. The library advances
     * it. On a leader it can be above {@link #durable()} if a majority has the entries without the leader.
     */
    private long commit;

    /** The last index known to be fsynced. Lowered by truncation and reset by {@link #install}. Read it through {@link #durable()}. */
    private long durable;

    /** The current term and vote, possibly not on disk yet. The vote is for an election coordinator, which need not become leader. */
    private Vote vote;

    /** The term and vote on disk. Unless the replica is blank, it catches up with {@link #vote} before the log is changed. */
    private Vote storedVote;

    /** Whether the store had no vote when it was opened and {@link #endBlank} has not been called since. */
    private boolean blank;

    /** The failure of a log write, or null. Never cleared: every later {@link #storeVote} rethrows it. */
    private @Nullable RuntimeException fault;

    /** @throws CorruptLogException if no snapshot covers the prefix that was dropped from the log */
    StoreLog(ReplicaOptions options, Mailbox mailbox) {
        ReplicaStore store = options.store();
        Durability durability = options.durability();
        log = store.log();
        logVoters = new LogVoters(options.spec(), log, store.snapshots());
        snapshots = new Snapshots(store.snapshots());
        syncs = durability == Durability.SYNC;
        bounds = log.bounds();
        Optional<Snapshot> snapshot = store.snapshots().load();
        SnapshotCheck.gap(bounds, snapshot).ifPresent(gap -> {
            throw new CorruptLogException(gap);
        });
        commit = snapshot.filter(found -> log.termAt(found.index()) == found.term())
                .map(Snapshot::index)
                .orElse(bounds.firstIndex() - 1);
        voters = logVoters.latest();
        durable = bounds.durableIndex();
        syncer = new LogSyncer(log, durability, mailbox, options.syncs(), index -> durable = Math.max(durable, index));
        votes = new StoredVote(store, options.self());
        doubt = new Doubt(options.self(), votes, options.settings().voteTimeout());
        vote = votes.load();
        storedVote = vote;
        blank = vote.equals(Vote.NONE);
    }

    LogBounds bounds() {
        return bounds;
    }

    /** The voters of the log's last term. They take effect when appended, not when committed (Raft dissertation, section 4.1). */
    List<BrokerId> voters() {
        return voters;
    }

    Snapshots snapshots() {
        return snapshots;
    }

    /**
     * Whether the replica counts towards no majority. Either it must {@linkplain Doubt#isBlank act as blank}, or the store has no vote because
     * the replica is new or has lost its disk, in which case it stores neither term nor vote.
     */
    boolean isBlank() {
        return blank || doubt.isBlank();
    }

    Doubt doubt() {
        return doubt;
    }

    /** From the next {@link #flush} on, the replica stores its term and vote. */
    void endBlank() {
        blank = false;
    }

    boolean isEmpty() {
        return bounds.lastIndex() == 0 && snapshots.index() == 0;
    }

    /** The term at an index, from just before the log's start to its end; -1 outside that range. */
    long termAt(long index) {
        return index == bounds.lastIndex() ? bounds.lastTerm() : log.termAt(index);
    }

    long offsetAfter(long index) {
        if (index == bounds.lastIndex()) {
            return bounds.endOffset();
        }
        if (index == bounds.firstIndex() - 1) {
            return bounds.startOffset();
        }
        // Use the next entry, so that startup never has to read an entry that the snapshot covers.
        EntryPosition next = log.entryAtIndex(index + 1).orElseThrow();
        return next.index() > index ? next.baseOffset() : next.nextOffset();
    }

    /** The offset after the last committed entry. */
    long highWatermark() {
        while (!ends.isEmpty() && ends.getFirst().index() < commit) {
            ends.removeFirst();
        }
        return !ends.isEmpty() && ends.getFirst().index() == commit
                ? ends.getFirst().nextOffset()
                : offsetAfter(commit);
    }

    /** A snapshot of the broker's state at a committed index. Not stored yet. */
    Snapshot snapshotAt(long index, byte[] state) {
        if (index > commit || index < Math.max(snapshots.index(), bounds.firstIndex() - 1)) {
            throw new ConsensusException.Refused(
                    "the snapshot index must be between " + snapshots.index() + " and the commit index " + commit
                            + ", not " + index,
                    null);
        }
        if (index > durable()) {
            flush(); // a crash must not leave a snapshot beyond the log
        }
        long term = termAt(index);
        return new Snapshot(
                index, term, offsetAfter(index), term == bounds.lastTerm() ? voters : logVoters.ofTerm(term), state);
    }

    void dropPrefix(long firstIndex) {
        long limit = Math.min(snapshots.index(), commit);
        if (firstIndex > limit) {
            throw new ConsensusException.Refused(
                    "the log start index must be at most " + limit + ", not " + firstIndex, null);
        }
        change(() -> log.dropPrefix(firstIndex));
    }

    /**
     * Stores a leader's snapshot if it is newer than the local one, then resets the log to an empty one that continues after {@code index}.
     */
    void install(Snapshot snapshot, long index, long term, long nextOffset) {
        change(() -> {
            if (snapshot.index() > snapshots.index()) {
                snapshots.store(snapshot);
            }
            syncer.quiesce();
            log.reset(index + 1, nextOffset, term);
            durable = index;
            voters = logVoters.latest();
        });
        ends.clear();
        commit = index;
    }

    /** The last index that is as durable as the broker's {@link Durability} demands. */
    long durable() {
        return syncs ? durable : bounds.lastIndex();
    }

    /** Makes the term and vote durable, and starts a background fsync of new entries. The mailbox runs again when it completes. */
    void requestSync() {
        storeVote();
        if (durable() < bounds.lastIndex()) {
            syncer.request(bounds.lastIndex());
        }
    }

    /** Makes the term, the vote and all entries durable, and waits for the disk. */
    void flush() {
        storeVote();
        syncer.quiesce();
        if (durable() < bounds.lastIndex()) {
            durable = log.sync();
        }
    }

    void awaitRunningSync() {
        syncer.quiesce();
    }

    /** Makes the term and the vote durable, with one write for both. */
    void storeVote() {
        if (fault != null) {
            throw fault;
        }
        if (!blank && !vote.equals(storedVote)) {
            votes.store(vote);
            storedVote = vote;
        }
    }

    /** Changes the log, and remembers a failure for {@link #flush}. The term is stored first, so no entry on disk has a later term. */
    private void change(Runnable action) {
        try {
            storeVote();
            action.run();
            bounds = log.bounds();
        } catch (RuntimeException e) {
            fault = e;
            throw e;
        }
    }

    static RecordBatch batchOf(LogEntry entry) {
        return RecordBatch.at(
                ByteBuffer.wrap(entry.command(), entry.offset(), entry.length()).slice());
    }

    /** Shares the batch's bytes if they are in the heap. */
    static LogEntry entryOf(ByteBuffer batch) {
        int term = RecordBatch.at(batch).leaderEpoch();
        if (batch.hasArray()) {
            return new LogEntry(term, batch.array(), batch.arrayOffset() + batch.position(), batch.remaining());
        }
        byte[] copy = new byte[batch.remaining()];
        batch.get(batch.position(), copy);
        return new LogEntry(term, copy);
    }

    /** An entry may be a hole left by compaction, which spans several indexes. */
    @Override
    public long append(long index, LogEntries entries) {
        List<ByteBuffer> batches = new ArrayList<>(entries.size());
        entries.forEach(entry -> batches.add(batchOf(entry).buffer()));

        change(() -> log.append(index, batches));
        long last = index - 1;
        for (LogEntry entry : entries) {
            RecordBatch batch = batchOf(entry);
            last += batch.entries();
            ends.addLast(new End(last, batch.nextOffset()));
            voters = VotersEntry.of(batch).orElse(voters);
        }
        return bounds.lastIndex();
    }

    /** Returns an entry with only its term, because the broker reads committed batches directly from the log. */
    @Override
    public @Nullable LogEntry get(long index) {
        long term = index > 0 ? termAt(index) : -1;
        return term < 0 ? null : new LogEntry(term, null);
    }

    @Override
    public void deleteAllEntriesStartingFrom(long index) {
        change(() -> {
            syncer.quiesce();
            log.truncateSuffix(index);
            durable = Math.min(durable, index - 1);
            voters = logVoters.latest();
        });
        ends.removeIf(end -> end.index() >= index);
    }

    @Override
    public long currentTerm() {
        return vote.term();
    }

    @Override
    public Log currentTerm(long term) {
        vote = new Vote(term, Optional.empty());
        return this;
    }

    /**
     * The store keeps a broker ID, but the library compares addresses. This one matches no real address, so the vote is never granted
     * twice.
     */
    @Override
    public @Nullable Address votedFor() {
        return vote.votedFor()
                .map(organizer -> RaftIds.addressOf(organizer, -1))
                .orElse(null);
    }

    @Override
    public Log votedFor(@Nullable Address organizer) {
        vote = new Vote(vote.term(), RaftIds.brokerOf(organizer));
        return this;
    }

    @Override
    public long commitIndex() {
        return commit;
    }

    @Override
    public Log commitIndex(long index) {
        commit = index;
        return this;
    }

    @Override
    public long firstAppended() {
        return bounds.firstIndex();
    }

    @Override
    public long lastAppended() {
        return bounds.lastIndex();
    }

    @Override
    public long sizeInBytes() {
        return log.sizeInBytes();
    }

    @Override
    public boolean useFsync() {
        return syncs;
    }

    // The broker manages the lifecycle, retention and snapshots of its logs, so the library never calls these methods.

    @Override
    public void init(String name, Map<String, String> arguments) {
        throw theBrokersJob();
    }

    @Override
    public Log useFsync(boolean sync) {
        throw theBrokersJob();
    }

    @Override
    public void delete() {
        throw theBrokersJob();
    }

    @Override
    public void close() {
        throw theBrokersJob();
    }

    @Override
    public void setSnapshot(ByteBuffer snapshot) {
        throw theBrokersJob();
    }

    @Override
    public ByteBuffer getSnapshot() {
        throw theBrokersJob();
    }

    @Override
    public void truncate(long index) {
        throw theBrokersJob();
    }

    @Override
    public void reinitializeTo(long index, LogEntry entry) {
        throw theBrokersJob();
    }

    @Override
    public void forEach(ObjLongConsumer<LogEntry> action, long from, long to) {
        throw theBrokersJob();
    }

    @Override
    public void forEach(ObjLongConsumer<LogEntry> action) {
        throw theBrokersJob();
    }

    private static UnsupportedOperationException theBrokersJob() {
        return new UnsupportedOperationException("handled by the broker, not by JGroups-raft");
    }
}

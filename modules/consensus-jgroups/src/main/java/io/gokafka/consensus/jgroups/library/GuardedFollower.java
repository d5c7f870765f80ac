package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.raft.replica.NewEntries;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.Follower;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The library's {@link Follower} with guards. The library is safe for one kind of request: the request continues the log at an entry that
 * both logs have, and its first entry is new. This class cuts every request to that kind.
 *
 * <p><b>Threading.</b> For the holder of the group's lock.
 */
final class GuardedFollower extends Follower {
    private static final System.Logger LOG = System.getLogger(GuardedFollower.class.getName());

    /** After a conflict, the leader is asked to compare so many entries earlier. */
    private static final int STEP_BACK = 256;

    private final GuardedRaft guarded;
    private final StoreLog log;
    private final Group group;
    private long verifiedInTerm;
    private long verified;

    /** The commit index in the first append of the leader of {@link #firstCommitTerm}. */
    private long firstCommit;

    private long firstCommitTerm;

    GuardedFollower(GuardedRaft raft, StoreLog log, Group group) {
        super(raft);
        this.guarded = raft;
        this.log = log;
        this.group = group;
    }

    /** Up to this index, the log is known to equal the log of the present term's leader. */
    long verified() {
        return Math.max(log.commitIndex(), verifiedInTerm == raft.currentTerm() ? verified : 0);
    }

    /**
     * Whether the log has what the present leader had committed when this replica began to follow. A new leader may not know yet what
     * earlier leaders have committed, so the log also needs an entry of the present term.
     */
    boolean hasReachedLeader() {
        long term = raft.currentTerm();
        return term > 0 && firstCommitTerm == term && verified() >= firstCommit && log.termAt(verified()) == term;
    }

    private void verify(long index) {
        verified = Math.max(verified(), index);
        verifiedInTerm = raft.currentTerm();
    }

    /**
     * Guard: the follower commits and acknowledges only entries that it has compared with the leader's log. For an empty or a repeated
     * request, the library commits and acknowledges whatever the log holds.
     */
    @Override
    public AppendResult handleAppendEntriesRequest(
            @Nullable LogEntries entries,
            Address leader,
            long prevIndex,
            long prevTerm,
            long entryTerm,
            long leaderCommit) {
        raft.leader(leader);
        if (firstCommitTerm != raft.currentTerm()) {
            firstCommitTerm = raft.currentTerm();
            firstCommit = leaderCommit;
        }
        if (!log.has(prevIndex, prevTerm)) {
            return refuse(prevIndex);
        }
        NewEntries fresh = parse(prevIndex, entries);
        fresh.skipWhile(log::has);
        long known = fresh.firstIndex() - 1;
        verify(known);
        LogEntries toAppend = new LogEntries();
        long end = known;
        int recordBytes = fresh.recordBytes();
        if (!fresh.isEmpty() && (recordBytes == 0 || group.listener().hasRoomFor(recordBytes))) {
            checkNotCommitted(known + 1);
            for (ByteBuffer batch : fresh.from(log.offsetAfter(known))) {
                toAppend.add(StoreLog.entryOf(batch));
                end += RecordBatch.at(batch).entries();
            }
        }
        long firstTerm = toAppend.size() == 0 ? 0 : toAppend.iterator().next().term();
        long commit = Math.min(leaderCommit, Math.max(verified(), end));
        AppendResult result =
                super.handleAppendEntriesRequest(toAppend, leader, known, log.termAt(known), firstTerm, commit);
        if (!result.success() || (end > known && raft.lastAppended() != end)) {
            throw new IllegalStateException("JGroups-raft did not append up to index " + end + ": " + result);
        }
        verify(end);
        return new AppendResult(AppendResult.Result.OK, verified());
    }

    /**
     * Guard: a conflict deletes nothing before the entry that replaces it is here. The library deletes the whole conflicting term, whose
     * first entries may be committed.
     *
     * @return a failure whose index the leader shall compare next
     */
    private AppendResult refuse(long prevIndex) {
        if (prevIndex > log.lastAppended()) {
            return new AppendResult(AppendResult.Result.FAIL_ENTRY_NOT_FOUND, log.lastAppended());
        }
        checkNotCommitted(prevIndex);
        return new AppendResult(
                AppendResult.Result.FAIL_CONFLICTING_PREV_TERM, Math.max(verified(), prevIndex - STEP_BACK));
    }

    /** Raft excludes a conflict with a committed entry (section 5.4.3), so other replicas have lost that entry. */
    private void checkNotCommitted(long conflict) {
        if (conflict <= log.commitIndex()) {
            throw new IllegalStateException("the log of the leader of term " + raft.currentTerm() + " differs at index "
                    + conflict + " from this replica's log, which is committed up to " + log.commitIndex()
                    + ": other replicas have lost committed entries. To follow the others and keep this log,"
                    + " stop the broker, and run 'gokafka storage rejoin DIR --keep-only-replicas'");
        }
    }

    /** Damaged entries count as not sent, and the leader repeats them. */
    private static NewEntries parse(long prevIndex, @Nullable LogEntries entries) {
        List<RecordBatch> batches = new ArrayList<>();
        long count = 0;
        try {
            for (LogEntry entry : entries == null ? new LogEntries() : entries) {
                RecordBatch batch = StoreLog.batchOf(entry);
                if (!batch.crcMatches() || batch.leaderEpoch() != entry.term()) {
                    throw new InvalidBatchException("the checksum or the term of " + batch + " is wrong");
                }
                batches.add(batch);
                count += batch.entries();
            }
        } catch (InvalidBatchException e) {
            LOG.log(System.Logger.Level.WARNING, "dropped damaged entries of a leader: {0}", e.getMessage());
        }
        return NewEntries.of(prevIndex, count, batches).orElseThrow();
    }

    /**
     * Guard: a snapshot replaces only a log that lacks the entry before the leader's first one. The library empties the log for every
     * snapshot, also for a repeated one that arrives after later entries were acknowledged.
     */
    @Override
    public void handleInstallSnapshotRequest(Message message, Address leader, long index, long term) {
        raft.leader(leader);
        if (!log.has(index, term)) {
            checkNotCommitted(index);
            SnapshotPayload payload = SnapshotPayload.of(message);
            boolean isNews = payload.snapshot().index() > log.snapshots().index();
            guarded.install(payload.snapshot(), index, term, payload.startOffset());
            if (isNews) {
                group.listener().onSnapshot(payload.snapshot());
            }
        }
        verify(index);
        AppendResult result = new AppendResult(AppendResult.Result.OK, verified()).commitIndex(log.commitIndex());
        raft.getDownProtocol()
                .down(new EmptyMessage(leader)
                        .putHeader(GuardedRaft.ID, new AppendEntriesResponse(raft.currentTerm(), result)));
    }
}

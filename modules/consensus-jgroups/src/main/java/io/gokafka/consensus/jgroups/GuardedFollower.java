package io.gokafka.consensus.jgroups;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.raft.replica.NewEntries;
import io.gokafka.raft.replica.PurgeCheck;
import io.gokafka.raft.replica.UncleanElection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.Follower;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The library's {@link Follower} with safety guards. The library handles an append safely only if both logs have the preceding entry and
 * the first entry in the request is new. This class trims every request to that form.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class GuardedFollower extends Follower {
    private static final System.Logger LOG = System.getLogger(GuardedFollower.class.getName());

    /** How many entries the leader is asked to back up after a conflict, at most. */
    private static final int STEP_BACK = 256;

    private final GuardedRaft guarded;
    private final StoreLog log;
    private final Group group;

    /** The term in which {@link #verified} was last set. In any other term, that field is ignored. */
    private long verifiedInTerm;

    /** The last index known to match the log of the leader of {@link #verifiedInTerm}. Within a term it only increases. */
    private long verified;

    /** The leader's commit index in the first append received in {@link #firstCommitTerm}: the target for {@link #hasReachedLeader}. */
    private long firstCommit;

    /** The latest term in which an append was received; 0 before the first one. */
    private long firstCommitTerm;

    private final PurgeCheck purges = new PurgeCheck();

    /** The {@link Note.Purged} of the request being handled, or 0. The library passes no headers on. */
    private long purgedBelow;

    GuardedFollower(GuardedRaft raft, StoreLog log, Group group) {
        super(raft);
        this.guarded = raft;
        this.log = log;
        this.group = group;
    }

    /** Up to this index, the log is known to equal the log of the present term's leader. */
    private long verified() {
        return Math.max(
                followsUncleanLeader() ? 0 : log.commitIndex(), verifiedInTerm == raft.currentTerm() ? verified : 0);
    }

    /** Up to this index, the log equals the leader's log and is durable. */
    long matched() {
        return Math.min(verified(), log.durable());
    }

    /** Whether an unclean election followed this log's last entry. Its leader may be missing entries that this replica has committed. */
    private boolean followsUncleanLeader() {
        return ReplicaGroup.wasLedAloneBetween(log.bounds().lastTerm(), raft.currentTerm());
    }

    /**
     * The log matching check (Raft, section 5.3). Entries before the log's start were committed, so every cleanly elected leader has them.
     */
    private boolean has(long index, long term) {
        return index < log.firstAppended() - 1
                ? index <= verified()
                : index <= log.lastAppended() && log.termAt(index) == term;
    }

    /**
     * Whether the log has everything that the current leader had committed when this replica began to follow it. A new leader may not know
     * yet what its predecessors committed, so the log also needs an entry of the current term.
     */
    boolean hasReachedLeader() {
        long term = raft.currentTerm();
        return term > 0 && firstCommitTerm == term && matched() >= firstCommit && log.termAt(matched()) == term;
    }

    void nextRequestHas(long purgedBelow) {
        this.purgedBelow = purgedBelow;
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
        AppendResult result =
                has(prevIndex, prevTerm) ? append(entries, leader, prevIndex, leaderCommit) : refuse(prevIndex);
        group.outbox().answer(leader, result);
        return result;
    }

    private AppendResult append(@Nullable LogEntries entries, Address leader, long prevIndex, long leaderCommit) {
        NewEntries fresh = parse(prevIndex, entries);
        fresh.skipWhile(this::has);
        long known = fresh.firstIndex() - 1;
        verify(known);
        LogEntries toAppend = new LogEntries();
        long end = known;
        int recordBytes = fresh.recordBytes();
        if (!fresh.isEmpty() && (recordBytes == 0 || group.listener().hasRoomFor(recordBytes))) {
            checkNotCommitted(known + 1);
            purges.beforeAppend(log.bounds().startOffset(), log.offsetAfter(known), purgedBelow);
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
     * Guard: rejecting an append deletes nothing; an entry is truncated only when its replacement arrives. The library deletes the entire
     * conflicting term, whose first entries may be committed.
     *
     * @return a rejection with the index that the leader should probe next
     */
    private AppendResult refuse(long prevIndex) {
        if (prevIndex > log.lastAppended()) {
            return new AppendResult(AppendResult.Result.FAIL_ENTRY_NOT_FOUND, log.lastAppended());
        }
        checkNotCommitted(prevIndex);
        long settled = Math.max(verified(), log.commitIndex());
        return new AppendResult(
                AppendResult.Result.FAIL_CONFLICTING_PREV_TERM, Math.max(settled, prevIndex - STEP_BACK));
    }

    private void checkNotCommitted(long conflict) {
        if (conflict <= log.commitIndex()) {
            throw UncleanElection.diverged(
                    conflict, raft.currentTerm(), log.bounds().lastTerm(), log.commitIndex());
        }
    }

    /** A corrupt entry and all that follow it are treated as lost, so the leader resends them. */
    private static NewEntries parse(long prevIndex, @Nullable LogEntries entries) {
        List<RecordBatch> batches = new ArrayList<>();
        long count = 0;
        try {
            for (LogEntry entry : entries == null ? new LogEntries() : entries) {
                RecordBatch batch = StoreLog.batchOf(entry);
                if (!batch.crcMatches() || batch.leaderEpoch() != entry.term()) {
                    throw new InvalidBatchException("checksum or term mismatch in " + batch);
                }
                batches.add(batch);
                count += batch.entries();
            }
        } catch (InvalidBatchException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Dropped corrupt entries received from the leader: {0}",
                    e.getMessage());
        }
        return NewEntries.of(prevIndex, count, batches).orElseThrow();
    }

    /**
     * Guard: a snapshot replaces the log only if the entry just before the leader's log start is missing from it. The library empties the
     * log for every snapshot, even a duplicate that arrives after later entries were acknowledged.
     */
    @Override
    public void handleInstallSnapshotRequest(Message message, Address leader, long index, long term) {
        raft.leader(leader);
        if (!has(index, term)) {
            checkNotCommitted(index);
            SnapshotPayload payload = SnapshotPayload.of(message);
            boolean isNews = payload.snapshot().index() > log.snapshots().index();
            guarded.install(payload.snapshot(), index, term, payload.startOffset());
            if (isNews) {
                group.listener().onSnapshot(payload.snapshot());
            }
        }
        verify(index);
        group.outbox().answer(leader, new AppendResult(AppendResult.Result.OK, verified()));
    }
}

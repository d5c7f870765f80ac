package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.Snapshot;
import java.io.DataInput;
import java.io.DataOutput;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.Leader;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.StateMachine;
import org.jgroups.raft.util.CommitTable;
import org.jgroups.raft.util.RequestTable;
import org.jspecify.annotations.Nullable;

/**
 * The library's {@link RAFT} with guards. The library keeps the term and the role, batches and sends proposals, counts acknowledgements and
 * moves the commit index.
 *
 * <p><b>Threading.</b> For the group's thread. The library's own thread is not started: it would race with the group's thread, and it is
 * stopped by an interrupt, which closes the log's files.
 */
final class GuardedRaft extends RAFT {
    static final short ID = RAFT_ID;

    private final Group group;
    private final StoreLog store;
    private final GuardedFollower follower;

    /** Requests that the library has created during {@link #replicate}. Empty outside that method. */
    private final List<Request> queued = new ArrayList<>();

    /** The voters last passed to {@link #useVoters}. The library's members are these plus this replica. */
    private List<BrokerId> voters = List.of();

    /** The index of the first entry of this replica's latest term as leader, or 0. Acknowledgements are counted only from here on. */
    private long termStart;

    /**
     * The highest index that the library has asked to commit; never above the last appended index. The commit index trails it while an
     * fsync is outstanding. Truncation lowers it, and installing a snapshot resets it.
     */
    private long counted;

    GuardedRaft(Group group, StoreLog store, BrokerId self) {
        this.group = group;
        this.store = store;
        setId(ID);
        UnusedStatistics.shrink(this);
        raftId(self.value());
        log(store);
        last_appended = store.lastAppended();
        commit_index = store.commitIndex();
        raft_state.reload();
        state_machine = new NoState();
        follower = new GuardedFollower(this, store, group);
        impl = follower;
        useVoters(store.voters());
    }

    /** Registers the library's headers with JGroups. Must be called before the first message can arrive. */
    static void registerHeaders() {
        // the static initialiser of RAFT does it
    }

    GuardedFollower follower() {
        return follower;
    }

    /** Index of the first entry of this replica's latest term as leader. */
    long termStart() {
        return termStart;
    }

    /**
     * Guard: a voter change takes effect as soon as its entry is appended. The library applies its own membership changes when each replica
     * learns of the commit, so two replicas could count majorities that do not overlap.
     *
     * <p>A replica always counts itself as a member, because the library lets only members respond to a vote request, and a new voter's
     * vote can be needed before its own log lists it. A non-voter never coordinates an election.
     */
    void useVoters(List<BrokerId> now) {
        if (!now.equals(voters)) {
            voters = now;
            List<String> names = new ArrayList<>(List.of(raft_id));
            now.forEach(voter -> names.add(voter.value()));
            members(names); // drops the duplicate
        }
    }

    /** Appends batches whose term and offsets are already assigned, and sends them in one message. Leader only. */
    void replicate(List<RecordBatch> batches) {
        for (RecordBatch batch : batches) {
            LogEntry entry = StoreLog.entryOf(batch.buffer());
            var _ = setAsync(entry.command(), entry.offset(), entry.length(), false, null);
        }
        long expected = last_appended + batches.size();
        process(queued);
        queued.clear();
        if (last_appended != expected) { // the library only logs a failed request
            throw new IllegalStateException("JGroups-raft appended up to " + last_appended + ", not " + expected);
        }
    }

    @Override
    protected void offer(Request request) {
        queued.add(request);
    }

    /**
     * Guard: a new leader counts no replicas for entries of earlier terms (Raft, figure 8). The commit of the leader's first own entry
     * commits them.
     */
    @Override
    protected void createRequestTable() {
        request_table = new RequestTable<>();
        termStart = last_appended + 1;
    }

    /**
     * Guard: the library counts a leader's entries as soon as it appends them, so a commit also needs either this replica's fsync or a
     * majority without it.
     */
    @Override
    protected RAFT commitLogTo(long index, boolean serializeResponse) {
        counted = Math.max(counted, Math.min(index, last_appended));
        long durable = store.durable();
        if (counted > durable && isLeader()) {
            durable = Math.max(durable, group.followers().reachedWithoutLeader());
        }
        return super.commitLogTo(Math.min(counted, durable), serializeResponse);
    }

    /** Commits the entries that have waited only for a sync. */
    void commitDurable() {
        if (counted > commit_index) {
            commitLogTo(counted, false);
        }
    }

    /** The leader of an unclean election may replace entries that a majority had. */
    @Override
    protected void deleteAllLogEntriesStartingFrom(long index) {
        counted = Math.min(counted, index - 1);
        super.deleteAllLogEntriesStartingFrom(index);
    }

    /**
     * Only a leader's own entries have requests to complete. Skipping the others saves a newly opened replica from scanning its entire log.
     */
    @Override
    protected long applyCommits(long toIndex, boolean serializeResponse) {
        if (!isLeader()) {
            return toIndex;
        }
        commit_index = Math.max(commit_index, Math.min(toIndex, termStart - 1));
        return super.applyCommits(toIndex, serializeResponse);
    }

    /** The library would drop committed entries once the log has a megabyte. Retention is the broker's decision. */
    @Override
    protected void snapshotIfNeeded(int bytesAdded) {}

    /** Installs a leader's snapshot and empties the log, which then starts where the leader's does. */
    void install(Snapshot snapshot, long index, long term, long nextOffset) {
        store.install(snapshot, index, term, nextOffset);
        last_appended = index;
        commit_index = index;
        counted = index;
    }

    /** The library instantiates its roles directly, so they are replaced with the guarded subclasses afterwards. */
    @Override
    protected RAFT changeRole(org.jgroups.protocols.raft.Role role) {
        if (role == org.jgroups.protocols.raft.Role.Leader) {
            super.changeRole(role);
            impl = new GuardedLeader();
        } else if (impl instanceof Leader) {
            super.changeRole(role);
            impl = follower;
        }
        return this;
    }

    private final class GuardedLeader extends Leader {
        GuardedLeader() {
            super(GuardedRaft.this);
        }

        /** Guard: the library does not see the acknowledgements of a blank replica. */
        @Override
        public void handleAppendEntriesResponse(Address sender, long term, AppendResult result) {
            boolean counts = group.followers().answered(sender, result);
            CommitTable.Entry known = commit_table.get(sender);
            if (counts && result.success() && (known == null || result.index() >= known.matchIndex())) {
                // A former leader may have committed more than its slow disk has. The library asserts otherwise.
                result.commitIndex(Math.min(result.commitIndex(), result.index()));
                super.handleAppendEntriesResponse(sender, term, result);
                commitEarlierEntries();
            }
        }

        /**
         * The library commits only when the acknowledged entry itself reaches a majority. With four voters, often only an earlier entry
         * does.
         */
        private void commitEarlierEntries() {
            long first = Math.max(counted + 1, termStart);
            long next = first;
            while (request_table.isCommitted(next)) {
                next++;
            }
            if (next > first) {
                commitLogTo(next - 1, false);
            }
        }
    }

    /** The broker's state machines read committed batches from the log, on their own threads. */
    private static final class NoState implements StateMachine {
        @Override
        public byte @Nullable [] apply(byte @Nullable [] command, int offset, int length, boolean serializeResponse) {
            return null;
        }

        @Override
        public void readContentFrom(DataInput in) {}

        @Override
        public void writeContentTo(DataOutput out) {}
    }
}

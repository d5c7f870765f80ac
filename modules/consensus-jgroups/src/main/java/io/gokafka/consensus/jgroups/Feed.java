package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.SpareFollowers;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.jspecify.annotations.Nullable;

/** The leader's replication state for one follower. A new term or a new follower address gets a new feed. For the group's thread. */
final class Feed implements SpareFollowers.Follower {
    final Address address;

    /** Whether the follower is a voter in this term. Voters change only with the first entry of a term. */
    final boolean isVoter;

    /** Whether the follower is responsive and not blank. Set by each append response; cleared when the leader needs a fresh one. */
    boolean counts;

    /** Ticks spent waiting for the follower, which pace probes and pauses. Reset when it makes progress or asks for the leader. */
    int ticksWithoutProgress;

    private final BrokerId replica;
    private final Group group;
    private final StoreLog log;
    private final Window window;
    private final CatchUp catchUp;

    /** Unsent entries kept in memory. They directly follow {@link #sent}, except while a read is filling the gap. */
    private final HeldEntries held;

    /** While true, the follower is only probed. Set for a new or paused feed; cleared by any response, or by {@link #begin}. */
    private boolean awaitsAnswer = true;

    /**
     * The last index sent, like Raft's {@code nextIndex - 1}. It starts at the end of the leader's log and advances without waiting for
     * acknowledgements. A rejection moves it to the index that the follower suggests.
     */
    private long sent;

    /**
     * Raft's {@code matchIndex}: the follower has acknowledged the leader's log as durable up to here. It starts at 0 and is never above
     * {@link #sent}. Only a rejection lowers it, for example after the follower has lost its disk.
     */
    private long match;

    /** The commit index in the follower's latest response. */
    private long knownCommit;

    /** The commit index in the latest append sent to the follower, which may not have arrived. */
    private long toldCommit;

    /** The index in the last rejection handled, so that pipelined appends cause only one rewind. Each probe resets it to -1. */
    private long refusedAt = -1;

    /** Assumes that the follower has the entire log. If it does not, it rejects the first append. */
    Feed(Group group, StoreLog log, BrokerId replica, Address address) {
        this.group = group;
        this.log = log;
        this.replica = replica;
        this.address = address;
        isVoter = log.voters().contains(replica);
        sent = log.lastAppended();
        window = new Window(replica, group.options().catchUp());
        held = new HeldEntries(replica, group.options().catchUp());
        catchUp = new CatchUp(group, log, replica);
    }

    @Override
    public BrokerId replica() {
        return replica;
    }

    @Override
    public long unansweredNanos(long now) {
        return window.unansweredNanos(now);
    }

    long match() {
        return match;
    }

    long heldBytes() {
        return held.bytes();
    }

    /** Whether every entry has been sent or is held in memory, so that no log read is needed. */
    boolean isAtEnd() {
        return !catchUp.isReading() && sent + held.count() >= log.lastAppended();
    }

    boolean isReading() {
        return catchUp.isReading();
    }

    /** Whether the follower may be sent new entries, or have them held. */
    boolean hasRoom() {
        return !awaitsAnswer
                && window.bytes() + held.bytes() < group.options().settings().window()
                && !group.options().catchUp().holdsTooMuchFor(replica);
    }

    boolean isIdle() {
        return window.isEmpty() && held.count() == 0 && !catchUp.isReading();
    }

    boolean isUpToDate() {
        return counts && match == log.lastAppended() && knownCommit >= log.commitIndex();
    }

    boolean waitsForThrottle() {
        return catchUp.isThrottled() && isIdle() && !isAtEnd();
    }

    /** Sends the term's first entry, which is the last in the log, so that an election needs no log read or extra round trip. */
    void begin(RecordBatch first) {
        awaitsAnswer = false;
        LogEntries entries = LogEntries.create(StoreLog.entryOf(first.buffer()));
        send(append(sent - 1, log.termAt(sent - 1), entries), sent, null);
    }

    /** Forwards the library's append, whose entries are about to be added to the leader's log. */
    void pass(Message message, int entries) {
        sendHeld();
        toldCommit = log.commitIndex();
        send(message, sent + entries, null);
    }

    /** Buffers the entries that are about to be added to the leader's log, for a later append. */
    void hold(LogEntries entries) {
        held.add(log, entries);
    }

    /** Skips the entries that are about to be added to the leader's log. The follower gets them later from a log read. */
    void skip() {
        if (catchUp.isReading()) {
            held.clear();
        } else {
            sendHeld();
        }
    }

    void sendHeld() {
        if (held.count() > 0 && !catchUp.isReading()) {
            long last = sent + held.count();
            send(append(sent, held.termBefore(), held.takeAll()), last, null);
        }
    }

    /**
     * Starts reading the next message, unless that has to wait for the throttle. Only for an idle feed.
     *
     * @param appendedBytes the total bytes of entries that this replica has appended as leader
     */
    void sendFromLog(boolean isThrottled, long appendedBytes) {
        ReplicaStore store = group.options().store();
        if (sent < log.firstAppended() - 1) {
            catchUp.cancel();
            catchUp.read(
                    group.options().settings().maxMessage(),
                    () -> store.snapshots().load().orElseThrow(),
                    snapshot -> snapshot.state().length,
                    this::sendSnapshot);
            return;
        }
        int bytes = catchUp.allowance(isThrottled, appendedBytes);
        long first = sent + 1;
        if (bytes > 0) {
            catchUp.read(bytes, () -> read(store.log(), first, bytes), Feed::sizeOf, this::sendEntries);
        }
    }

    /** Empty when the entries were dropped, or are not indexed yet. A damaged entry stops this replica, and is not sent. */
    private static Optional<EntryRun> read(PartitionLog log, long first, int bytes) {
        try {
            return Optional.of(IndexWaits.refuse(() -> EntryVerifier.read(log, first, Long.MAX_VALUE, bytes)))
                    .filter(run -> !run.isEmpty());
        } catch (NotIndexedException | OffsetOutOfRangeException _) {
            return Optional.empty();
        }
    }

    private static int sizeOf(Optional<EntryRun> read) {
        return read.map(run -> run.bytes().remaining()).orElse(0);
    }

    private void sendEntries(Optional<EntryRun> read, CatchUpBudget.Share share) {
        long termBefore = read.map(run -> log.termAt(run.firstIndex() - 1)).orElse(-1L);
        if (termBefore < 0) {
            retryLater(share);
            return;
        }
        EntryRun run = read.orElseThrow();
        LogEntries entries = new LogEntries();
        run.batches().forEach(batch -> entries.add(StoreLog.entryOf(batch.buffer())));
        catchUp.sending(Math.toIntExact(entries.totalSize()), run.nextIndex() - 1);
        Message append = append(run.firstIndex() - 1, termBefore, entries);
        long purgedBelow = group.listener().purgedBelow(); // after the read, so it covers what was removed by then
        send(purgedBelow == 0 ? append : new Note.Purged(purgedBelow).on(append), run.nextIndex() - 1, share);
    }

    private void sendSnapshot(Snapshot snapshot, CatchUpBudget.Share share) {
        long beforeStart = log.firstAppended() - 1;
        if (snapshot.index() < beforeStart) { // the log's start has passed it during the read
            retryLater(share);
            return;
        }
        InstallSnapshotRequest header = new InstallSnapshotRequest(
                log.currentTerm(), group.raft().leader(), beforeStart, log.termAt(beforeStart));
        SnapshotPayload payload = new SnapshotPayload(log.bounds().startOffset(), snapshot);
        send(payload.toMessage().putHeader(GuardedRaft.ID, header), beforeStart, share);
    }

    /** Abandons the read. A later tick probes the follower, and its response starts the next read. */
    private void retryLater(CatchUpBudget.Share share) {
        share.giveBack();
        catchUp.cancel();
        held.clear();
    }

    /** Probes the follower with an empty append. It carries the commit index, and is rejected if an earlier append was lost. */
    void compare() {
        sendHeld();
        refusedAt = -1;
        long index = Math.max(sent, log.firstAppended() - 1);
        group.outbox().send(address, append(index, log.termAt(index), new LogEntries()));
    }

    void tellCommit() {
        if (toldCommit < log.commitIndex() && isAtEnd()) {
            compare();
        }
    }

    /** Handles the response to an append or a snapshot. */
    void answered(AppendResult result) {
        awaitsAnswer = false;
        knownCommit = result.commitIndex();
        if (result.success()) {
            acknowledged(result.index());
        } else if (result.index() != refusedAt) { // other in-flight appends are rejected at the same index
            refusedAt = result.index();
            match = Math.min(match, result.index());
            window.releaseUpTo(Long.MAX_VALUE);
            if (result.index() != sent) {
                goOnAfter(result.index());
            }
        }
    }

    private void acknowledged(long index) {
        if (index > match || index == log.lastAppended()) {
            ticksWithoutProgress = 0;
        }
        if (index > match && !window.isEmpty()) {
            group.options().answerTimes().add(replica, unansweredNanos(group.now()));
        }
        match = Math.max(match, index);
        if (index > sent) {
            goOnAfter(index);
        }
        window.releaseUpTo(index);
    }

    /** Stops sending entries to an unresponsive follower until it responds. */
    void pause() {
        counts = false;
        awaitsAnswer = true;
        catchUp.cancel();
        held.clear();
        window.releaseLost(group.now());
    }

    /** Gives back what the feed holds of the broker's budget and throttle. */
    void end() {
        catchUp.cancel();
        held.clear();
        window.releaseUpTo(Long.MAX_VALUE);
    }

    private Message append(long prevIndex, long prevTerm, LogEntries entries) {
        toldCommit = log.commitIndex();
        long term = log.currentTerm();
        long entryTerm = entries.size() == 0 ? term : entries.iterator().next().term();
        AppendEntriesRequest header =
                new AppendEntriesRequest(group.raft().leader(), term, prevIndex, prevTerm, entryTerm, toldCommit);
        return new ObjectMessage(address, entries).putHeader(GuardedRaft.ID, header);
    }

    private void send(Message message, long lastIndex, CatchUpBudget.@Nullable Share share) {
        window.add(lastIndex, message.getLength(), share, group.now());
        goOnAfter(lastIndex);
        group.outbox().send(address, message);
    }

    private void goOnAfter(long index) {
        sent = index;
        catchUp.restart();
        held.keepAfter(index);
        if (isAtEnd()) {
            catchUp.cancel();
        }
    }
}

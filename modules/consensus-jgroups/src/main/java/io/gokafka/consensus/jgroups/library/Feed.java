package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.EntryRun;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ThrottledCopy;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.jspecify.annotations.Nullable;

/** What a leader sends to one follower, in one term, at one address. For the holder of the group's lock. */
final class Feed {
    /** What is read for a follower while the broker has too much on its way to others. */
    private static final int SMALL_READ = 16 << 10;

    private record Sent(long lastIndex, int bytes, boolean fromLog, long at) {}

    final BrokerId replica;
    final Address address;
    final boolean isVoter;

    /** Whether the follower answers, and is not blank. */
    boolean counts;

    int ticksWithoutProgress;

    private final Group group;
    private final StoreLog log;
    private final Deque<Sent> onItsWay = new ArrayDeque<>();
    private long bytesOnTheirWay;
    private long sent;
    private long match;
    private long knownCommit;
    private long toldCommit;
    private long refusedAt = -1;

    /** The entries after {@link #sent} that wait in memory; see {@link SpareFeeds}. */
    private LogEntries gathered = new LogEntries();

    private long gatheredBytes;

    /** Retention may drop the entry before the gathered entries. */
    private long termBeforeGathered;

    private @Nullable ThrottledCopy copy;

    /** Begins with the log's last entry. The follower refuses that entry if it lacks earlier ones. */
    Feed(Group group, StoreLog log, BrokerId replica, Address address) {
        this.group = group;
        this.log = log;
        this.replica = replica;
        this.address = address;
        isVoter = log.voters().contains(replica);
        sent = log.lastAppended() - 1;
    }

    long match() {
        return match;
    }

    long gatheredBytes() {
        return gatheredBytes;
    }

    /** Whether each entry of the log was sent or gathered. */
    boolean isAtEnd() {
        return sent + gathered.size() >= log.lastAppended();
    }

    boolean hasRoom() {
        return bytesOnTheirWay + gatheredBytes < group.shared().settings().window();
    }

    boolean isIdle() {
        return onItsWay.isEmpty() && gathered.size() == 0;
    }

    boolean isUpToDate() {
        return counts && match == log.lastAppended() && knownCommit >= log.commitIndex();
    }

    boolean waitsForThrottle() {
        return copy != null && isIdle() && !isAtEnd();
    }

    /** The age of the oldest message without an answer; 0 when there is none. */
    long unansweredNanos() {
        return onItsWay.isEmpty() ? 0 : group.now() - onItsWay.getFirst().at();
    }

    /** Sends the library's message with the entries that follow the log's end. */
    void pass(Message message, int entries) {
        sendGathered();
        toldCommit = log.commitIndex();
        send(message, sent + entries, false);
    }

    /** Keeps the entries that follow the log's end for one later message. */
    void gather(LogEntries entries) {
        if (gathered.size() == 0) {
            termBeforeGathered = log.termAt(sent);
        }
        gathered.add(entries.toArray());
        gatheredBytes += entries.totalSize();
    }

    void sendGathered() {
        if (gathered.size() > 0) {
            send(append(sent, termBeforeGathered, gathered), sent + gathered.size(), false);
        }
    }

    /**
     * Sends the next message from the log, unless that message has to wait for the throttle or for the storage's index.
     *
     * @param appendedBytes all that this replica has appended as a leader
     */
    void sendFromLog(boolean isThrottled, long appendedBytes) {
        if (sent < log.firstAppended() - 1) {
            sendSnapshot();
            return;
        }
        int bytes = allowance(isThrottled, appendedBytes);
        if (bytes == 0) {
            return;
        }
        boolean isShort = group.shared().catchUpBytes().get() >= CatchUpBudget.BYTES;
        EntryRun run;
        try {
            run = IndexWaits.refuse(() -> log.read(sent + 1, isShort ? Math.min(SMALL_READ, bytes) : bytes));
        } catch (NotIndexedException _) {
            endThrottle();
            return; // a later tick tries again
        }
        LogEntries entries = new LogEntries();
        run.batches().forEach(batch -> entries.add(StoreLog.entryOf(batch.buffer())));
        if (copy != null) {
            copy.sending(Math.toIntExact(entries.totalSize()), run.nextIndex() - 1);
        }
        long before = run.firstIndex() - 1;
        send(append(before, log.termAt(before), entries), run.nextIndex() - 1, true);
    }

    private int allowance(boolean isThrottled, long appendedBytes) {
        int most = group.shared().settings().maxMessage();
        if (!isThrottled) {
            endThrottle();
            return most;
        }
        if (copy == null) {
            copy = new ThrottledCopy(
                    group.shared().throttle(),
                    replica,
                    log.currentTerm(),
                    appendedBytes,
                    notice -> group.outbox().send(replica, new Note.Common(notice)),
                    group.threads()::wake);
        }
        return copy.allowance(appendedBytes, log.lastAppended(), most);
    }

    private void sendSnapshot() {
        long beforeStart = log.firstAppended() - 1;
        InstallSnapshotRequest header = new InstallSnapshotRequest(
                log.currentTerm(), group.raft().leader(), beforeStart, log.termAt(beforeStart));
        SnapshotPayload payload = new SnapshotPayload(log.bounds().startOffset(), log.storedSnapshot());
        send(payload.toMessage().putHeader(GuardedRaft.ID, header), beforeStart, true);
    }

    /** Sends an empty append. The follower learns the commit index, and refuses if a message before was lost. */
    void compare() {
        sendGathered();
        refusedAt = -1;
        long index = Math.max(sent, log.firstAppended() - 1);
        group.outbox().send(address, append(index, log.termAt(index), new LogEntries()));
    }

    void tellCommit() {
        if (toldCommit < log.commitIndex() && isAtEnd()) {
            compare();
        }
    }

    /** Takes an answer to an append or a snapshot. */
    void answered(AppendResult result) {
        knownCommit = result.commitIndex();
        if (result.success()) {
            acknowledged(result.index());
        } else if (result.index() != refusedAt) { // the other messages on their way are refused at the same index
            refusedAt = result.index();
            match = Math.min(match, result.index());
            goOnAfter(result.index());
            forgetUpTo(Long.MAX_VALUE);
        }
    }

    private void acknowledged(long index) {
        if (index > match || index == log.lastAppended()) {
            ticksWithoutProgress = 0;
        }
        if (index > match && !onItsWay.isEmpty()) {
            group.shared().answerTimes().add(replica, unansweredNanos());
        }
        match = Math.max(match, index);
        if (index > sent) {
            goOnAfter(index);
        }
        forgetUpTo(index);
    }

    /** Gives up the messages to a silent follower, which frees the broker's budget. No entry is sent before the follower's next answer. */
    void pause() {
        counts = false;
        end();
        goOnAfter(Math.min(sent, log.lastAppended() - 1));
    }

    /** Gives back what the feed holds of the broker's budget and throttle. */
    void end() {
        forgetUpTo(Long.MAX_VALUE);
        endThrottle();
    }

    private void endThrottle() {
        if (copy != null) {
            copy.end();
            copy = null;
        }
    }

    private Message append(long prevIndex, long prevTerm, LogEntries entries) {
        toldCommit = log.commitIndex();
        long term = log.currentTerm();
        long entryTerm = entries.size() == 0 ? term : entries.iterator().next().term();
        AppendEntriesRequest header =
                new AppendEntriesRequest(group.raft().leader(), term, prevIndex, prevTerm, entryTerm, toldCommit);
        return new ObjectMessage(address, entries).putHeader(GuardedRaft.ID, header);
    }

    private void send(Message message, long lastIndex, boolean fromLog) {
        int bytes = message.getLength();
        onItsWay.addLast(new Sent(lastIndex, bytes, fromLog, group.now()));
        bytesOnTheirWay += bytes;
        group.shared().catchUpBytes().addAndGet(fromLog ? bytes : 0);
        goOnAfter(lastIndex);
        group.outbox().send(address, message);
    }

    private void goOnAfter(long index) {
        sent = index;
        gathered = new LogEntries();
        gatheredBytes = 0;
        if (isAtEnd()) {
            endThrottle();
        }
    }

    private void forgetUpTo(long index) {
        while (!onItsWay.isEmpty() && onItsWay.getFirst().lastIndex() <= index) {
            Sent first = onItsWay.removeFirst();
            bytesOnTheirWay -= first.bytes();
            group.shared().catchUpBytes().addAndGet(first.fromLog() ? -first.bytes() : 0);
        }
    }
}

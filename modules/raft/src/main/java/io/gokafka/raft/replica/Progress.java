package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A leader's replication state for one other replica. For the group's thread, except {@link #match}. */
final class Progress implements SpareFollowers.Follower {
    /** How the leader sends to the replica. */
    enum Mode {
        /** The leader searches for the index at which the logs match, with one small message at a time. */
        PROBE,
        /** The leader sends entries, with many messages in flight. */
        STREAM,
        /** The leader sends its snapshot, one part at a time, because the replica's log ends before the leader's log begins. */
        INSTALL
    }

    private record Sent(long last, int bytes, long at) {}

    private record Borrowed(long seq, CatchUpBudget.Share share) {}

    private static final long PROBE_RETRY_NANOS = 500_000_000L;
    private static final long STREAM_RETRY_NANOS = 2_000_000_000L;
    private static final long SILENT_NANOS = 15_000_000_000L;
    private static final int MAX_BACKOFF = 8;

    private final BrokerId replica;
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private final Deque<Borrowed> borrowed = new ArrayDeque<>();
    private final long joinedSeq;
    private CatchUpBudget.@Nullable Share borrowing;
    private @Nullable ThrottledCopy copy;
    private Mode mode = Mode.PROBE;
    private long next;
    private volatile long match;
    private long inFlightBytes;
    private boolean voting;
    private boolean hasGoal;
    private boolean awaiting;
    /** The replica has accepted no entry since the probe. Its disk may be full, so the leader sends one message at a time. */
    private boolean cautious;

    private boolean reading;
    private long probeSeq;
    private long ackedSeq;
    private long commitSent;
    private long sentAt;
    private long entriesSentAt;
    private long heardAt;
    private int backoff = 1;

    Progress(BrokerId replica, long next, long joinedSeq, long now) {
        this.replica = replica;
        this.joinedSeq = joinedSeq;
        this.next = next;
        this.heardAt = now;
        this.sentAt = now;
        this.entriesSentAt = now;
    }

    @Override
    public BrokerId replica() {
        return replica;
    }

    Mode mode() {
        return mode;
    }

    /** Index of the next entry to send. */
    long next() {
        return next;
    }

    /** Up to here the replica has the leader's log, durably. */
    long match() {
        return match;
    }

    /** As {@link #match}, but 0 for a replica that does not count yet. */
    long countedMatch() {
        return voting ? match : 0;
    }

    boolean voting() {
        return voting;
    }

    /** The replica is told the commit index, which a blank replica takes as its goal. */
    void toldGoal() {
        hasGoal = true;
    }

    /** Whether the replica has answered as blank, and cannot count again until the leader is confirmed. */
    boolean awaitsGoal() {
        return ackedSeq > 0 && !voting && !hasGoal;
    }

    /** The sequence number of the latest message that the replica has acknowledged. */
    long ackedSeq() {
        return ackedSeq;
    }

    /** The sequence number of the leader's first message after the replica became reachable. */
    long joinedSeq() {
        return joinedSeq;
    }

    boolean isIdle() {
        return inFlight.isEmpty() && !awaiting && !reading;
    }

    boolean hasRoom(int window) {
        return room(window) > 0 && !reading;
    }

    /** The bytes that may still be sent before the replica answers. One message may exceed this number. */
    long room(int window) {
        return (cautious ? 1 : window) - inFlightBytes;
    }

    boolean awaiting() {
        return awaiting;
    }

    /** Whether the replica is idle, and has not been sent this commit index. */
    boolean owesCommit(long commit) {
        return mode == Mode.STREAM && isIdle() && commitSent < commit;
    }

    void reading(boolean now) {
        reading = now;
    }

    /** Notes the catch-up reservation for the next read. */
    void borrows(CatchUpBudget.Share share) {
        borrowing = share;
    }

    /** The copy that feeds the replica at a limited rate; null when the replica has caught up, or has no limit. */
    @Nullable ThrottledCopy throttledCopy() {
        return copy;
    }

    /** Whether the replica is far behind and throttled: the leader then neither sends it entries from memory, nor keeps any there for it. */
    boolean hasThrottledBacklog() {
        return copy != null && !copy.hasReachedEnd();
    }

    void throttle(ThrottledCopy begun) {
        copy = begun;
    }

    void endThrottle() {
        if (copy != null) {
            copy.end();
            copy = null;
        }
    }

    /** Holds a reservation until message {@code seq} or a later one is answered. A new probe does not release it: the message is still in flight. */
    void sentBorrowing(long seq, CatchUpBudget.Share share) {
        borrowed.addLast(new Borrowed(seq, share));
    }

    private void giveBackUpTo(long seq) {
        while (!borrowed.isEmpty() && borrowed.getFirst().seq() <= seq) {
            borrowed.removeFirst().share().giveBack();
        }
    }

    /** Ends the replication to this replica, and releases its reservations. */
    void end() {
        endThrottle();
        giveBackUpTo(Long.MAX_VALUE);
        if (borrowing != null) {
            borrowing.giveBack();
        }
    }

    void sentCommit(long commit, long now) {
        commitSent = commit;
        sentAt = now;
    }

    void sentEntries(long last, int bytes, long now) {
        inFlight.addLast(new Sent(last, bytes, now));
        inFlightBytes += bytes;
        next = last + 1;
        sentAt = now;
        entriesSentAt = now;
    }

    /** When entries were last streamed to the replica, or when the replica became reachable. */
    long entriesSentAt() {
        return entriesSentAt;
    }

    boolean hasEntriesInFlight() {
        return !inFlight.isEmpty();
    }

    /** How long the oldest entries in flight have been unacknowledged; 0 when none are in flight. */
    @Override
    public long unansweredNanos(long now) {
        return inFlight.isEmpty() ? 0 : now - inFlight.getFirst().at();
    }

    /** A message was sent that must be answered before the next message is sent. */
    void sentQuestion(long seq, long now) {
        awaiting = true;
        probeSeq = seq;
        sentAt = now;
    }

    /** Starts a new probe at an index. */
    void probeFrom(long index) {
        mode = Mode.PROBE;
        next = Math.max(index, match + 1);
        awaiting = false;
        inFlight.clear();
        inFlightBytes = 0;
    }

    void install() {
        if (borrowing != null) {
            borrowing.giveBack(); // the read for this reservation is no longer needed
            borrowing = null;
        }
        mode = Mode.INSTALL;
        awaiting = false;
        inFlight.clear();
        inFlightBytes = 0;
    }

    /** Whether a response answers a message from before the latest probe. */
    boolean isStale(long seq) {
        return seq < probeSeq;
    }

    void answered() {
        awaiting = false;
    }

    void acked(long seq, long newMatch, boolean nowVoting, long now) {
        heard(seq, now);
        ackedSeq = Math.max(ackedSeq, seq);
        cautious &= newMatch <= match;
        match = voting && !nowVoting ? newMatch : Math.max(match, newMatch); // newly blank: its disk is lost
        voting = nowVoting;
        while (!inFlight.isEmpty() && inFlight.getFirst().last() <= match) {
            inFlightBytes -= inFlight.removeFirst().bytes();
        }
        if (mode != Mode.STREAM && seq >= probeSeq) {
            mode = Mode.STREAM;
            cautious = true;
            awaiting = false;
            next = match + 1;
        }
    }

    /**
     * The replica has answered. Only a quick answer resets the retry backoff. Otherwise each probe of a distant replica would time out before its
     * answer, for ever.
     */
    void heard(long seq, long now) {
        heardAt = now;
        giveBackUpTo(seq);
        if (!isStale(seq) && now - sentAt <= PROBE_RETRY_NANOS) {
            backoff = 1;
        }
    }

    /** Whether the replica has answered no probe for a long time. Its broker may not have the replica any more. */
    boolean isSilent(long now) {
        return mode == Mode.PROBE && awaiting && now - heardAt > SILENT_NANOS;
    }

    /** Whether the answer is so late that the message counts as lost. */
    boolean isOverdue(long now) {
        if (mode == Mode.STREAM) {
            return !inFlight.isEmpty() && now - Math.max(sentAt, heardAt) > STREAM_RETRY_NANOS;
        }
        boolean overdue = awaiting && now - sentAt > backoff * PROBE_RETRY_NANOS;
        if (overdue && backoff == MAX_BACKOFF) {
            giveBackUpTo(Long.MAX_VALUE); // a replica that never answers must not starve the others
        }
        if (overdue) {
            backoff = Math.min(MAX_BACKOFF, backoff * 2);
        }
        return overdue;
    }
}

package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.SpareFollowers;
import io.gokafka.raft.replica.ThrottledCopy;
import io.gokafka.raft.replica.Timers;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A leader's replication state for one other replica. It is created afresh in each term and whenever the replica rejoins. Times are from
 * {@link Timers#nanos}. Confined to the group's thread, except for {@link #match}.
 */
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

    /** An unacknowledged message: its last index, its size, and when it was sent. */
    private record Sent(long last, int bytes, long at) {}

    /** A catch-up reservation that is held until message {@code seq} or a later one gets a response. */
    private record Borrowed(long seq, CatchUpBudget.Share share) {}

    private static final long PROBE_RETRY_NANOS = 500_000_000L;
    private static final long STREAM_RETRY_NANOS = 2_000_000_000L;
    private static final long SILENT_NANOS = 15_000_000_000L;
    private static final int MAX_BACKOFF = 8;

    private final BrokerId replica;

    /** The streamed messages that {@link #match} does not cover yet, oldest first. Empty outside {@link Mode#STREAM}. */
    private final Deque<Sent> inFlight = new ArrayDeque<>();

    /** The catch-up reservations of messages that were sent, in sequence order. Unlike {@link #inFlight}, it survives a new probe. */
    private final Deque<Borrowed> borrowed = new ArrayDeque<>();

    /**
     * The sequence number of the leader's first message after this progress was created. Only acknowledgements of it or of later messages
     * confirm the leader for a blank replica; see {@link LeaderConfirmation#isEnoughFor}.
     */
    private final long joinedSeq;

    /** The reservation for the latest catch-up read, kept so that it can be released early. It may have been released already. */
    private CatchUpBudget.@Nullable Share borrowing;

    /** The throttled copy in progress; null if the replica has caught up or is not throttled. */
    private @Nullable ThrottledCopy copy;

    /**
     * Starts as PROBE, and becomes STREAM when the latest probe is acknowledged. A rejection, a timeout or a finished snapshot leads back
     * to PROBE. INSTALL is entered from PROBE when the leader no longer has the entry at {@link #next}.
     */
    private Mode mode = Mode.PROBE;

    /**
     * The index of the next entry to send; at most the leader's last index + 1. While streaming, it advances on each send without waiting
     * for the acknowledgement. A probe never starts below {@code match + 1}, and streaming resumes from exactly there.
     */
    private long next;

    /**
     * The highest index up to which the replica has acknowledged the leader's log as durable; 0 at first, and never above the leader's last
     * index. It decreases only when a {@link #voting} replica reports that it is now blank. Volatile for status queries.
     */
    private volatile long match;

    /** The total size of {@link #inFlight}. It may exceed the window by up to one message. */
    private long inFlightBytes;

    /**
     * Whether the replica's last acknowledgement said that it is not blank; false before the first. This is independent of membership: a
     * learner can be voting, but only voters count towards a majority.
     */
    private boolean voting;

    /** Whether the replica has been given a non-zero commit index, which a blank replica takes as its recovery goal. Never cleared. */
    private boolean hasGoal;

    /** Whether a probe or a snapshot part is outstanding, in which case no other is sent. Always false in {@link Mode#STREAM}. */
    private boolean awaiting;

    /**
     * Set when streaming starts, and cleared once {@link #match} advances. Until then the replica's disk may be full, so the leader keeps
     * only one message in flight.
     */
    private boolean cautious;

    /** Whether a catch-up read or a snapshot load is pending or waiting for a retry. No entries are streamed meanwhile. */
    private boolean reading;

    /** The sequence number of the latest probe or snapshot part. A response to an earlier message is stale and cannot change the mode. */
    private long probeSeq;

    /** The highest sequence number in an AppendAck from the replica; 0 before the first. Never decreases. */
    private long ackedSeq;

    /** The commit index in the last message sent while streaming. Probes do not update it. */
    private long commitSent;

    /** When the leader last sent the replica a log or snapshot message. Retry timeouts are measured from it. */
    private long sentAt;

    /** When entries were last streamed; initially the creation time. */
    private long entriesSentAt;

    /** When the replica last responded; initially the creation time. */
    private long heardAt;

    /** The multiplier of the probe timeout, from 1 to {@link #MAX_BACKOFF}. Doubled by each timeout, and reset by a prompt response. */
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

    /** The index of the next entry to send. */
    long next() {
        return next;
    }

    /** The index up to which the replica durably has the leader's log. */
    long match() {
        return match;
    }

    /** Like {@link #match}, but 0 while the replica is or may be blank. */
    long countedMatch() {
        return voting ? match : 0;
    }

    boolean voting() {
        return voting;
    }

    /** Records that the replica is being sent a commit index, which a blank replica takes as its recovery goal. */
    void toldGoal() {
        hasGoal = true;
    }

    /** Whether the replica has reported that it is blank, and the leader is still withholding its recovery goal. */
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

    /**
     * Whether the replica is throttled and far behind. If so, the leader neither serves it from the cache nor keeps entries cached for it.
     */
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

    /** Records a probe or a snapshot part, which needs a response before the next one is sent. */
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
     * Records a response. Only a prompt one resets the retry backoff, or every probe of a distant replica would time out before its
     * response arrived.
     */
    void heard(long seq, long now) {
        heardAt = now;
        giveBackUpTo(seq);
        if (!isStale(seq) && now - sentAt <= PROBE_RETRY_NANOS) {
            backoff = 1;
        }
    }

    /** Whether probes have gone unanswered for a long time. The broker may no longer host the replica. */
    boolean isSilent(long now) {
        return mode == Mode.PROBE && awaiting && now - heardAt > SILENT_NANOS;
    }

    /** Whether the response is so late that the message counts as lost. A probe or snapshot timeout also doubles the backoff. */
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

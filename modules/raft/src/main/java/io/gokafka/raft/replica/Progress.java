package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of one other replica, and what it has sent to it. For the group's thread, except {@link #match}.
 */
final class Progress {
    /** How the replica is fed. */
    enum Mode {
        /** Its log is compared with the leader's: one small message at a time. */
        PROBE,
        /** It is sent entries, many messages at a time. */
        STREAM,
        /** It is sent the snapshot, one part at a time, because the log begins behind its end. */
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
    private boolean awaiting;
    /** It has taken nothing yet since its log was compared: one message at a time, as it may have no room for more. */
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

    BrokerId replica() {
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

    /** The latest message that it has answered. */
    long ackedSeq() {
        return ackedSeq;
    }

    /** The leader's count at the first message after the replica came into reach. */
    long joinedSeq() {
        return joinedSeq;
    }

    boolean isIdle() {
        return inFlight.isEmpty() && !awaiting && !reading;
    }

    boolean hasRoom(int window) {
        return room(window) > 0 && !reading;
    }

    /** Bytes that may still be sent before it answers. One message may go beyond that. */
    long room(int window) {
        return (cautious ? 1 : window) - inFlightBytes;
    }

    boolean awaiting() {
        return awaiting;
    }

    /** Whether nothing is on its way to it, and it was not told that so much is committed. */
    boolean owesCommit(long commit) {
        return mode == Mode.STREAM && isIdle() && commitSent < commit;
    }

    void reading(boolean now) {
        reading = now;
    }

    /** What is read for it next needs room on its way. */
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

    /** A message was sent that takes room until it or a later one is answered: when the logs are compared anew, it is still under way. */
    void sentBorrowing(long seq, CatchUpBudget.Share share) {
        borrowed.addLast(new Borrowed(seq, share));
    }

    private void giveBackUpTo(long seq) {
        while (!borrowed.isEmpty() && borrowed.getFirst().seq() <= seq) {
            borrowed.removeFirst().share().giveBack();
        }
    }

    /** It is fed no more. */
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

    /** When entries were last streamed to it, or it came into reach. */
    long entriesSentAt() {
        return entriesSentAt;
    }

    boolean hasEntriesInFlight() {
        return !inFlight.isEmpty();
    }

    /** How long the oldest entries in flight have been unacknowledged; 0 when none are in flight. */
    long unansweredNanos(long now) {
        return inFlight.isEmpty() ? 0 : now - inFlight.getFirst().at();
    }

    /** A message was sent that must be answered before the next. */
    void sentQuestion(long seq, long now) {
        awaiting = true;
        probeSeq = seq;
        sentAt = now;
    }

    /** Compares the logs anew, from an index. */
    void probeFrom(long index) {
        mode = Mode.PROBE;
        next = Math.max(index, match + 1);
        awaiting = false;
        inFlight.clear();
        inFlightBytes = 0;
    }

    void install() {
        if (borrowing != null) {
            borrowing.giveBack(); // what it asked for is not read any more
            borrowing = null;
        }
        mode = Mode.INSTALL;
        awaiting = false;
        inFlight.clear();
        inFlightBytes = 0;
    }

    /** Whether an answer is to a message from before the logs began to be compared anew. */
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
        match = voting && !nowVoting ? newMatch : Math.max(match, newMatch); // else it has lost its disk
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
     * It has answered a message. Only an answer that came soon has the next question given up soon: with a replica that is far away each
     * answer would else come after its question was given up, for ever.
     */
    void heard(long seq, long now) {
        heardAt = now;
        giveBackUpTo(seq);
        if (!isStale(seq) && now - sentAt <= PROBE_RETRY_NANOS) {
            backoff = 1;
        }
    }

    /** Whether it has been asked for long, again and again, without an answer: its broker may have no such replica any more. */
    boolean isSilent(long now) {
        return mode == Mode.PROBE && awaiting && now - heardAt > SILENT_NANOS;
    }

    /** Whether the answer takes so long that the message is taken for lost. */
    boolean isOverdue(long now) {
        if (mode == Mode.STREAM) {
            return !inFlight.isEmpty() && now - Math.max(sentAt, heardAt) > STREAM_RETRY_NANOS;
        }
        boolean overdue = awaiting && now - sentAt > backoff * PROBE_RETRY_NANOS;
        if (overdue && backoff == MAX_BACKOFF) {
            giveBackUpTo(Long.MAX_VALUE); // lost, by now; a replica that never answers must not starve the others
        }
        if (overdue) {
            backoff = Math.min(MAX_BACKOFF, backoff * 2);
        }
        return overdue;
    }
}

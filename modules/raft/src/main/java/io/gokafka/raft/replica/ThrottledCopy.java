package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a leader's log to one new replica, while the {@link BrokerThrottle} limits that copy.
 *
 * <p>A copy that is slower than the producers would never finish, so each appended byte entitles it to 1.25 bytes. If the throttle grants
 * less, the rest is sent without waiting, in <i>forced</i> messages.
 *
 * <p>Confined to the group's thread.
 */
public final class ThrottledCopy {
    /** Caps {@link #owed}, so that a follower that was slow does not get a huge burst. More than 1.25 times the largest batch. */
    private static final long MAX_OWED_BYTES = 64 << 20;

    private final BrokerThrottle throttle;
    private final BrokerId to;
    private final long term;
    private final Consumer<RaftMessage> notices;
    private final Runnable wake;

    /** The turn requested for the next message, granted or not; null if there is none. */
    private BrokerThrottle.@Nullable Turn turn;

    private boolean hasSent;

    /** Whether the latest {@link #allowance} bypassed the throttle. */
    private boolean isForced;

    private boolean hasReachedEnd;

    /** The leader's last index at the latest {@link #allowance}. */
    private long endBeforeRead;

    /** The bytes that the leader had appended in its term at the latest {@link #allowance}, or when the copy began. */
    private long appended;

    /**
     * The bytes that the copy is entitled to, minus those sent; at most {@link #MAX_OWED_BYTES}. Only a forced message can make it
     * negative.
     */
    private long owed;

    /**
     * Creates the copy without requesting a turn yet.
     *
     * @param appended the bytes that the leader has appended in its term so far
     * @param notices sends a message to the new replica
     * @param wake makes the leader call {@link #allowance} again; runs on any thread, and must be short
     */
    public ThrottledCopy(
            BrokerThrottle throttle,
            BrokerId to,
            long term,
            long appended,
            Consumer<RaftMessage> notices,
            Runnable wake) {
        this.throttle = throttle;
        this.notices = notices;
        this.wake = wake;
        this.to = to;
        this.term = term;
        this.appended = appended;
    }

    /**
     * How many bytes may be read for the next message. A positive result must be followed by a call to {@link #sending}.
     *
     * @param nowAppended the bytes that the leader has appended in its term so far
     * @param lastIndex the last index of the leader's log
     * @param most the size of the largest message, in bytes
     * @return 0 when the message has to wait; the group is woken when it is the message's turn
     */
    public int allowance(long nowAppended, long lastIndex, int most) {
        owed = Math.min(MAX_OWED_BYTES, owed + (nowAppended - appended) * 5 / 4);
        appended = nowAppended;
        endBeforeRead = lastIndex;
        if (turn == null) {
            turn = throttle.ask(to, most, !hasSent, wake);
        }
        int granted = turn.granted();
        int usual = throttle.messageBytes(to, most);
        isForced = granted == 0 && owed >= usual;
        return isForced ? (int) Math.min(most, owed) : granted;
    }

    /** Whether the last message reached the end of the log as it was before that message was read. */
    public boolean hasReachedEnd() {
        return hasReachedEnd;
    }

    /** Counts the message, and announces it to the receiver. Both arguments are 0 when the read entries are not sent. */
    public void sending(int bytes, long lastIndex) {
        hasReachedEnd = lastIndex >= endBeforeRead;
        if (isForced) {
            throttle.sentForced(to, bytes);
            owed -= bytes;
        } else {
            endTurn(bytes);
            owed = Math.max(Math.min(owed, 0), owed - bytes);
        }
        if (bytes > 0) {
            hasSent = true;
            notices.accept(new RaftMessage.Throttled(term, bytes, isForced));
        }
    }

    /** The replica has caught up, is not limited any more, or is gone. */
    public void end() {
        endTurn(0);
    }

    private void endTurn(int sentBytes) {
        if (turn != null) {
            turn.end(sentBytes);
            turn = null;
        }
    }
}

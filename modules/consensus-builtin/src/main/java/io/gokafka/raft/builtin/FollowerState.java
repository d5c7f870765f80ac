package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.NewEntries;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The follower role under one leader in one term. Checks each message against the log and appends the new entries; a batch of messages
 * shares one fsync and one acknowledgement. Confined to the group's thread.
 */
final class FollowerState {
    private static final System.Logger LOG = System.getLogger(FollowerState.class.getName());

    private final GroupContext context;
    private final LogState logState;
    private final BrokerId leader;
    private final long term;

    /**
     * The highest index at which the local log is known to match this leader's, durable or not; 0 at first. The follower never acknowledges
     * beyond it, nor advances its commit index beyond it.
     */
    private long verified;

    /** The highest sequence number among this leader's AppendEntries that passed the checks. Echoed in each acknowledgement. */
    private long seq;

    /**
     * The first non-zero commit index from this leader; 0 until then. A blank replica counts again once it has durably stored the log up to
     * here, which covers every entry that it may have helped to commit. The goal is fixed, or a slow replica would stay blank under load.
     */
    private long recoveryGoal;

    /** The match index in the last acknowledgement sent. */
    private long answeredMatch;

    /** Whether the next {@link #flush} must acknowledge even if the match index has not advanced. */
    private boolean answerNow;

    FollowerState(GroupContext context, long term, BrokerId leader) {
        this.context = context;
        this.logState = context.logState();
        this.term = term;
        this.leader = leader;
    }

    boolean follows(long ofTerm, BrokerId ofLeader) {
        return term == ofTerm && leader.equals(ofLeader);
    }

    void append(RaftMessage.AppendEntries append, ByteBuffer payload) {
        AppendCheck check = AppendCheck.of(logState, logState.commit(), append.prevIndex(), append.prevTerm());
        if (check instanceof AppendCheck.Differs differs) {
            refuse(append, differs.tryAt());
            return;
        }
        if (check instanceof AppendCheck.Diverged) {
            throw logState.diverged(append.prevIndex(), term);
        }
        Optional<NewEntries> fresh = NewEntries.of(append.prevIndex(), append.count(), parse(payload));
        if (fresh.isEmpty()) {
            refuse(append, append.prevIndex()); // damaged: to be sent again
            return;
        }
        NewEntries received = fresh.get();
        received.skipWhile(this::has);
        boolean taken = hasRoomFor(received); // without space, the leader resends as to a slow replica
        boolean nothingNew = !taken || !appendNew(received, append.purgedBelow());
        verified = Math.max(verified, taken ? append.prevIndex() + append.count() : received.firstIndex() - 1);
        seq = Math.max(seq, append.seq());
        recoveryGoal = recoveryGoal == 0 ? append.commit() : recoveryGoal;
        answerNow |= append.reply() && nothingNew;
        context.commitTo(AppendCheck.commitIndex(logState.commit(), append.commit(), verified));
    }

    private void refuse(RaftMessage.AppendEntries append, long tryAt) {
        context.transport().send(leader, new RaftMessage.AppendNack(term, append.seq(), tryAt));
    }

    /** Parses the batches. Returns an empty list if any of them is truncated or corrupt. */
    private static List<RecordBatch> parse(ByteBuffer payload) {
        List<RecordBatch> batches = new ArrayList<>();
        try {
            for (RecordBatch batch : RecordBatches.in(payload)) {
                if (!batch.crcMatches()) {
                    throw new InvalidBatchException("checksum mismatch in " + batch);
                }
                batches.add(batch);
            }
        } catch (InvalidBatchException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Dropped corrupt entries received from the leader: {0}",
                    e.getMessage());
            return List.of();
        }
        return Collections.unmodifiableList(batches);
    }

    /** Raft's own entries are accepted even when the disk is short of space: they are few, and no leader can make progress without them. */
    private boolean hasRoomFor(NewEntries received) {
        int bytes = received.recordBytes();
        return bytes == 0 || context.options().listener().hasRoomFor(bytes);
    }

    /** Returns whether any entry was appended. */
    private boolean appendNew(NewEntries received, long purgedBelow) {
        if (received.isEmpty()) {
            return false;
        }
        if (received.firstIndex() <= logState.lastIndex()) {
            logState.truncate(received.firstIndex(), term, context.syncer());
            context.peers().votersMayHaveChanged();
        }
        logState.checkNotOutdated(purgedBelow);
        logState.append(received.from(logState.endOffset()));
        context.peers().votersMayHaveChanged();
        return true;
    }

    /** Entries with the same index and term are the same entry (Raft, section 5.3, log matching). */
    private boolean has(long index, long ofTerm) {
        return index <= logState.lastIndex() && logState.termAt(index) == ofTerm;
    }

    /** A snapshot was installed, and the log was reset to the start of the leader's log. */
    void installed() {
        verified = logState.lastIndex();
    }

    /** Requests an fsync of the appended entries, and acknowledges if the match index has advanced or a response is due. */
    void flush() {
        if (logState.durable() < logState.lastIndex()) {
            context.syncer().request(logState.lastIndex());
        }
        long match = Math.min(verified, logState.durable());
        boolean recovered = context.termState().blank() && recoveryGoal > 0 && match >= recoveryGoal;
        if (recovered) {
            context.termState().recovered();
        }
        if (recoveryGoal > 0 && match >= recoveryGoal) {
            logState.caughtUp();
        }
        if (answerNow || recovered || match > answeredMatch) {
            answerNow = false;
            answeredMatch = match;
            context.transport()
                    .send(
                            leader,
                            new RaftMessage.AppendAck(
                                    term, seq, match, !context.termState().blank()));
        }
    }
}

package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.AppendCheck;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The follower role: checks each message against the log, appends new entries, syncs them together, and answers once. For the group's thread. */
final class FollowerState {
    private static final System.Logger LOG = System.getLogger(FollowerState.class.getName());

    private final GroupContext context;
    private final LogState logState;
    private final BrokerId leader;
    private final long term;
    private long verified;
    private long seq;
    /**
     * The index that a blank replica must have durable to count again: the first commit index that the leader sent. Every entry that the replica may
     * have helped to commit was committed by then. A goal that moved with the leader would keep a slow replica blank under load.
     */
    private long recoveryGoal;

    private long answeredMatch;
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
        boolean nothingNew = !taken || !appendNew(received);
        verified = Math.max(verified, taken ? append.prevIndex() + append.count() : received.firstIndex() - 1);
        seq = Math.max(seq, append.seq());
        recoveryGoal = recoveryGoal == 0 ? append.commit() : recoveryGoal;
        answerNow |= append.reply() && nothingNew;
        context.commitTo(AppendCheck.commitIndex(logState.commit(), append.commit(), verified));
    }

    private void refuse(RaftMessage.AppendEntries append, long tryAt) {
        context.transport().send(leader, new RaftMessage.AppendNack(term, append.seq(), tryAt));
    }

    /** Parses the batches; returns none when any batch is incomplete or damaged. */
    private static List<RecordBatch> parse(ByteBuffer payload) {
        List<RecordBatch> batches = new ArrayList<>();
        try {
            for (RecordBatch batch : RecordBatches.in(payload)) {
                if (!batch.crcMatches()) {
                    throw new InvalidBatchException("checksum of " + batch + " is wrong");
                }
                batches.add(batch);
            }
        } catch (InvalidBatchException e) {
            LOG.log(System.Logger.Level.WARNING, "dropped damaged entries of a leader: {0}", e.getMessage());
            return List.of();
        }
        return batches;
    }

    /** Raft's own entries are always accepted: they are few, and no leader makes progress without them. */
    private boolean hasRoomFor(NewEntries received) {
        int bytes = received.recordBytes();
        return bytes == 0 || context.options().listener().hasRoomFor(bytes);
    }

    /** Returns whether any entry was appended. */
    private boolean appendNew(NewEntries received) {
        if (received.isEmpty()) {
            return false;
        }
        if (received.firstIndex() <= logState.lastIndex()) {
            logState.truncate(received.firstIndex(), term, context.syncer());
            context.peers().votersMayHaveChanged();
        }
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

    /** Requests a sync of the appended entries, and acknowledges when there is progress or an answer is due. */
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

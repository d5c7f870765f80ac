package io.gokafka.raft.message;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.util.List;
import java.util.Optional;

/** A message between two replicas of a group. Any message may be lost, and only a response proves delivery. */
public sealed interface RaftMessage {
    /** The term that the message carries. Each message type says which term that is. */
    long term();

    /**
     * A leader's AppendEntries (Raft, section 5.3). The entries are the payload; a message without entries only compares the logs.
     *
     * @param term the leader's term
     * @param seq the message's sequence number in that term
     * @param prevIndex index of the entry before the sent entries
     * @param prevTerm the term at {@code prevIndex}
     * @param count number of entries after {@code prevIndex}; the first batch may be a {@linkplain io.gokafka.api.record.Hole hole} that begins
     *     earlier
     * @param commit the leader's commit index; 0 until an entry of its term is committed, and while it is withheld from a possibly blank
     *     replica
     * @param reply whether the follower must respond even if the logs match and no entry is new
     * @param purgedBelow see {@link io.gokafka.api.consensus.ReplicaListener#purgedBelow}; 0 if the entries cannot have been compacted
     */
    record AppendEntries(
            long term,
            long seq,
            long prevIndex,
            long prevTerm,
            long count,
            long commit,
            boolean reply,
            long purgedBelow)
            implements RaftMessage {
        /** A message without entries, or with entries as they were first appended. */
        public AppendEntries(
                long term, long seq, long prevIndex, long prevTerm, long count, long commit, boolean reply) {
            this(term, seq, prevIndex, prevTerm, count, commit, reply, 0);
        }
    }

    /**
     * The follower's log matches the leader's log up to an index.
     *
     * @param term the follower's term
     * @param seq sequence number of the latest message that the follower has processed
     * @param match the index up to which the follower has durably stored the leader's entries
     * @param voting whether the follower may count towards a majority; false while it is blank (its disk is new or wiped)
     */
    record AppendAck(long term, long seq, long match, boolean voting) implements RaftMessage {}

    /**
     * The follower rejects a message because the logs differ, the entries are corrupt, or the leader's term is stale.
     *
     * @param term the follower's term
     * @param seq sequence number of the rejected message
     * @param tryAt the index to compare next
     */
    record AppendNack(long term, long seq, long tryAt) implements RaftMessage {}

    /**
     * One part of the leader's snapshot, for a follower whose log ends before the leader's log begins.
     *
     * @param term the leader's term
     * @param seq the message's sequence number
     * @param head the metadata that every part repeats
     * @param position the byte position of this part within the snapshot's state
     */
    record InstallSnapshot(long term, long seq, Head head, int position) implements RaftMessage {
        /**
         * Describes the snapshot, and the start of the leader's log.
         *
         * @param firstIndex the leader's first index
         * @param startOffset the offset at {@code firstIndex}
         * @param previousTerm term of the entry before {@code firstIndex}
         * @param index the snapshot's index
         * @param snapshotTerm the snapshot's term
         * @param offset the snapshot's offset
         * @param voters the snapshot's voters
         * @param total size of the snapshot's state in bytes
         */
        public record Head(
                long firstIndex,
                long startOffset,
                long previousTerm,
                long index,
                long snapshotTerm,
                long offset,
                List<BrokerId> voters,
                int total) {}
    }

    /**
     * Acknowledges a part of a snapshot.
     *
     * @param term the follower's term
     * @param seq sequence number of the acknowledged part
     * @param received how many bytes of the snapshot's state the follower has
     */
    record InstallAck(long term, long seq, int received) implements RaftMessage {}

    /**
     * The election coordinator requests a vote.
     *
     * @param term the term that the coordinator wants to begin
     * @param kind the kind of vote
     */
    record VoteRequest(long term, Kind kind) implements RaftMessage {}

    /**
     * A voter's answer to a {@link VoteRequest}.
     *
     * @param term the voter's term
     * @param asked the term of the request
     * @param kind the kind of the request
     * @param verdict whether the vote is granted, or why not
     * @param end the end of the voter's log; durable when a vote other than a pre-vote is granted
     * @param voters the voters according to the voter's log
     * @param leader the leader that the voter knows and can reach
     */
    record VoteResponse(
            long term,
            long asked,
            Kind kind,
            Verdict verdict,
            LogEnd end,
            List<BrokerId> voters,
            Optional<BrokerId> leader)
            implements RaftMessage {}

    /** The election coordinator tells the recipient that it has won the term. */
    record Elected(long term) implements RaftMessage {}

    /** Asks who the leader is. The leader itself responds by replicating its log to the sender. */
    record LeaderQuery(long term) implements RaftMessage {}

    /** Who leads, as far as the sender knows. */
    record LeaderHint(long term, Optional<BrokerId> leader) implements RaftMessage {}

    /**
     * Announces that the sender is not, or is no longer, the leader.
     *
     * @param term the sender's term
     * @param leaves whether the sender's replica was closed or has failed
     */
    record Resign(long term, boolean leaves) implements RaftMessage {}

    /**
     * Announces throttled entries. The recipient charges them to its broker's receive limit and responds with {@link ThrottleDebt}.
     *
     * @param term the leader's term
     * @param bytes the size of the entries
     * @param forced whether the entries bypassed the throttle so that the new replica gains on the producers
     */
    record Throttled(long term, int bytes, boolean forced) implements RaftMessage {}

    /**
     * How far the sender's broker is over its receive limit, counting the entries from all leaders.
     *
     * @param term the term of the {@link Throttled} message that is answered
     * @param bytes the excess, which the leader waits out at the limit's rate; negative if there is unused allowance
     */
    record ThrottleDebt(long term, long bytes) implements RaftMessage {}
}

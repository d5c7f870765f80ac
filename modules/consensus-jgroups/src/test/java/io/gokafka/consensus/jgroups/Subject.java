package io.gokafka.consensus.jgroups;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.tck.storage.Batches;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;

/** Replica A of the voters A, B and C. The test plays B and C. */
abstract class Subject implements AutoCloseable {
    static final List<BrokerId> VOTERS = List.of(new BrokerId("a"), new BrokerId("b"), new BrokerId("c"));
    static final Address A = RaftIds.newAddress(VOTERS.get(0));
    static final Address B = RaftIds.newAddress(VOTERS.get(1));
    static final Address C = RaftIds.newAddress(VOTERS.get(2));

    private final List<Message> sent = new CopyOnWriteArrayList<>();

    /** Is told of each message that A sends, on the sending thread. */
    volatile Consumer<Message> onSend = _ -> {};

    /** Runs before each append to A's log, on the appending thread. */
    volatile Runnable beforeAppend = () -> {};

    /** Hands A a message, and does not wait. */
    abstract void post(Message message);

    /** Changes the view, and does not wait. */
    abstract void view(Address... members);

    /** Waits until A has nothing left to do. */
    abstract void settle();

    /** Makes A organise one election, and waits for its end. The test answers in {@link #onSend}. */
    abstract void organize();

    /** Proposes an entry on the leader. */
    abstract void propose();

    /** Asks the leader for a read that a majority has confirmed. */
    abstract CompletableFuture<?> read();

    /** A snapshot of B's, whose log begins after an entry of term 1. */
    abstract Message snapshot(long index);

    abstract long commitIndex();

    abstract long lastIndex();

    abstract boolean leads();

    @Override
    public abstract void close();

    final void receive(Message message) {
        post(message);
        settle();
    }

    final void sending(Message message) {
        sent.add(message);
        onSend.accept(message);
    }

    /** The headers of a kind that A has sent. */
    final <T extends RaftHeader> List<T> sent(Class<T> kind) {
        return sent.stream()
                .flatMap(message -> message.getHeaders().values().stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    final List<Note> notes() {
        return sent.stream().flatMap(message -> Note.of(message).stream()).toList();
    }

    /** The index in A's latest answer to an append, which was a success. */
    final long acknowledged() {
        String answer = sent(AppendEntriesResponse.class).getLast().toString();
        assertTrue(answer.contains("result: true"), answer);
        return number(answer, ", index=");
    }

    /** The commit index in A's latest append. */
    final long toldCommit() {
        return number(sent(AppendEntriesRequest.class).getLast().toString(), "leader_commit=");
    }

    /** The last index of the log that A's latest vote describes. */
    final long votedWithLastIndex() {
        return number(sent(VoteResponse.class).getLast().toString(), "last_log_index=");
    }

    /** These fields of the library's headers have no getters. */
    private static long number(String text, String key) {
        return Long.parseLong(text.substring(text.indexOf(key) + key.length()).split("\\D")[0]);
    }

    /** B organizes an election that A wins. */
    final void winElection(long term) {
        receive(voteRequest(B, term, term - 1));
        receive(elected(A, term));
        assertTrue(leads());
    }

    /** An append of one record for each of the terms. Every entry before it has one record, too. */
    static Message append(Address leader, long term, long prevIndex, long prevTerm, long commit, long... entryTerms) {
        LogEntries entries = new LogEntries();
        for (long entryTerm : entryTerms) {
            RecordBatch batch = RecordBatch.at(Batches.of(entryTerm, "value"));
            batch.assign(prevIndex + entries.size(), entryTerm);
            entries.add(StoreLog.entryOf(batch.buffer()));
        }
        return append(leader, term, prevIndex, prevTerm, commit, entries);
    }

    static Message append(Address leader, long term, long prevIndex, long prevTerm, long commit, LogEntries entries) {
        long entryTerm = entries.size() == 0 ? term : entries.iterator().next().term();
        return new ObjectMessage(A, entries)
                .setSrc(leader)
                .putHeader(
                        GuardedRaft.ID, new AppendEntriesRequest(leader, term, prevIndex, prevTerm, entryTerm, commit));
    }

    static Message ack(Address follower, long term, long index) {
        return sentBy(follower)
                .putHeader(
                        GuardedRaft.ID,
                        new AppendEntriesResponse(term, new AppendResult(AppendResult.Result.OK, index)));
    }

    /** The follower's log ends at the index, before the entry that the leader has compared. */
    static Message refusal(Address follower, long term, long lastIndex) {
        AppendResult result = new AppendResult(AppendResult.Result.FAIL_ENTRY_NOT_FOUND, lastIndex);
        return sentBy(follower).putHeader(GuardedRaft.ID, new AppendEntriesResponse(term, result));
    }

    static Message voteRequest(Address organizer, long term, long lastTerm) {
        return new Note.Candidacy(lastTerm, false)
                .on(sentBy(organizer).putHeader(GuardedElection.ID, new VoteRequest(term)));
    }

    static Message vote(Address voter, long term, long lastTerm, long lastIndex) {
        return sentBy(voter).putHeader(GuardedElection.ID, new VoteResponse(term, lastTerm, lastIndex));
    }

    static Message elected(Address leader, long term) {
        return sentBy(B).putHeader(GuardedElection.ID, new LeaderElected(leader).currTerm(term));
    }

    static Message sentBy(Address sender) {
        return new EmptyMessage(A).setSrc(sender);
    }
}

package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.VoteRules;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A message of the built-in engine. */
record BuiltinPayload(RaftMessage header, ByteBuffer entries) implements Payload {
    @Override
    public Kind kind() {
        return switch (header) {
            case RaftMessage.VoteRequest m ->
                m.kind() == VoteRules.Kind.PRE_VOTE ? Kind.PRE_VOTE_REQUEST : Kind.VOTE_REQUEST;
            case RaftMessage.VoteResponse m -> m.kind() == VoteRules.Kind.PRE_VOTE ? Kind.PRE_VOTE : Kind.VOTE;
            case RaftMessage.Elected _ -> Kind.ELECTED;
            case RaftMessage.AppendEntries _ -> Kind.APPEND;
            default -> Kind.OTHER;
        };
    }

    boolean isOnDisk(BrokerId to, ReplicaStore store) {
        Vote vote = store.votes().load();
        long durable = store.log().bounds().durableIndex();
        return switch (header) {
            case RaftMessage.VoteResponse m
            when m.kind() != VoteRules.Kind.PRE_VOTE && m.verdict() == VoteRules.Verdict.GRANTED ->
                vote.equals(new Vote(m.asked(), Optional.of(to))) && m.end().index() <= durable;
            case RaftMessage.VoteRequest m when m.kind() != VoteRules.Kind.PRE_VOTE -> vote.term() >= m.term();
            case RaftMessage.AppendAck m when m.voting() -> vote.term() >= m.term() && m.match() <= durable;
            default -> true;
        };
    }

    @Override
    public String words() {
        String head = header.getClass().getSimpleName() + " of term " + header.term();
        return switch (header) {
            case RaftMessage.VoteRequest m -> "asks for a " + m.kind() + " for term " + m.term();
            case RaftMessage.VoteResponse m ->
                "answers the %s for term %d: %s, log ends at index %d of term %d"
                        .formatted(
                                m.kind(),
                                m.asked(),
                                m.verdict(),
                                m.end().index(),
                                m.end().term());
            case RaftMessage.AppendEntries m ->
                "%s: %s after index %d of term %d, commit %d"
                        .formatted(head, Entry.allIn(entries), m.prevIndex(), m.prevTerm(), m.commit());
            case RaftMessage.AppendAck m -> head + ": has index " + m.match() + (m.voting() ? "" : ", is blank");
            case RaftMessage.AppendNack m -> head + ": try index " + m.tryAt();
            default -> head;
        };
    }
}

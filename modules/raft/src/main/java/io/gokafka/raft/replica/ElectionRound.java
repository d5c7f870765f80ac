package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.VoteRules;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One round of vote requests, and the responses. For the group's thread.
 *
 * @param kind the kind of vote
 * @param term the term that is to begin
 * @param wished the voter that the leader has chosen as its successor; empty unless a leader hands over
 * @param asked the voters that were asked
 * @param responses the responses so far, including the organiser's own
 * @param times how often the requests were sent
 */
record ElectionRound(
        Kind kind,
        long term,
        Optional<BrokerId> wished,
        Set<BrokerId> asked,
        Map<BrokerId, RaftMessage.VoteResponse> responses,
        AtomicInteger times) {
    /** A silent voter is asked this many times before the round is given up. */
    private static final int MOST_ASKED = 4;

    boolean complete() {
        return responses.keySet().containsAll(asked);
    }

    /** Whether the chosen successor was asked and has not answered yet. */
    boolean awaitsWished() {
        return wished.filter(w -> asked.contains(w) && !responses.containsKey(w))
                .isPresent();
    }

    /** Whether to ask the silent voters again: the question or the answer may have been lost. */
    boolean isWorthAsking() {
        return wished.isEmpty()
                && !complete()
                && times.get() < MOST_ASKED
                && responses.values().stream().allMatch(b -> b.verdict() == Verdict.GRANTED);
    }

    /** A leader that one of the voters can reach. */
    Optional<BrokerId> knownLeader() {
        for (RaftMessage.VoteResponse response : responses.values()) {
            if (response.verdict() == Verdict.LED) {
                return response.leader();
            }
        }
        return Optional.empty();
    }

    Map<BrokerId, VoteRules.Answer> answers() {
        return answers(responses);
    }

    /** Converts responses to the input of {@link VoteRules}. */
    static Map<BrokerId, VoteRules.Answer> answers(Map<BrokerId, RaftMessage.VoteResponse> responses) {
        Map<BrokerId, VoteRules.Answer> answers = new HashMap<>();
        responses.forEach((voter, b) -> answers.put(voter, new VoteRules.Answer(b.verdict(), b.end(), b.voters())));
        return answers;
    }
}

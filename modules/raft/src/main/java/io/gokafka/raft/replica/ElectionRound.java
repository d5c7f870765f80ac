package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.VoteRules;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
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
 * @param unanswered how many requests of this round each voter has not answered
 * @param ofFirstCount in a recount, how many responses of each voter may still belong to the first count
 */
record ElectionRound(
        Kind kind,
        long term,
        Optional<BrokerId> wished,
        Set<BrokerId> asked,
        Map<BrokerId, RaftMessage.VoteResponse> responses,
        AtomicInteger times,
        Map<BrokerId, Integer> unanswered,
        Optional<Map<BrokerId, Integer>> ofFirstCount) {
    /** A silent voter is asked this many times before the round is given up. */
    private static final int MOST_ASKED = 4;

    ElectionRound(Kind kind, long term, Optional<BrokerId> wished, Set<BrokerId> asked) {
        this(kind, term, wished, asked, new HashMap<>(), new AtomicInteger(), new HashMap<>(), Optional.empty());
    }

    /** Whether a winner must win again; see {@link VoteRules#needsRecount}. A leader that organises has ended its own term already. */
    boolean needsRecount(BrokerId winner, BrokerId organiser) {
        return kind == Kind.VOTE
                && wished.isEmpty()
                && ofFirstCount.isEmpty()
                && VoteRules.needsRecount(
                        Objects.requireNonNull(responses.get(winner)).voters(), organiser);
    }

    /** Asks the voters that have answered again, and keeps only the organiser's own vote. */
    ElectionRound recount(BrokerId organiser) {
        Set<BrokerId> again = new HashSet<>(asked);
        again.retainAll(responses.keySet());
        Map<BrokerId, RaftMessage.VoteResponse> own = new HashMap<>(responses);
        own.keySet().retainAll(Set.of(organiser));
        return new ElectionRound(
                kind, term, wished, again, own, new AtomicInteger(), new HashMap<>(), Optional.of(unanswered));
    }

    /** The request for a voter, which the caller sends. */
    RaftMessage.VoteRequest requestFor(BrokerId voter) {
        unanswered.merge(voter, 1, Integer::sum);
        return new RaftMessage.VoteRequest(term, kind);
    }

    /** Keeps a response, unless the voter may have given that response before the recount. */
    void take(BrokerId voter, RaftMessage.VoteResponse response) {
        boolean isOutdated = ofFirstCount.isPresent() && countDown(ofFirstCount.get(), voter);
        if (!isOutdated) {
            var _ = countDown(unanswered, voter);
            responses.put(voter, response);
        }
    }

    /** Returns whether the voter's count was above 0. */
    private static boolean countDown(Map<BrokerId, Integer> counts, BrokerId voter) {
        boolean hadAny = counts.containsKey(voter);
        counts.computeIfPresent(voter, (_, count) -> count > 1 ? count - 1 : null);
        return hadAny;
    }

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

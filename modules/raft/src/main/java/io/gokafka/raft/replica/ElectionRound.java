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
 * One round of vote requests, and the responses. Confined to the group's thread.
 *
 * @param kind the kind of vote
 * @param term the term that is to begin
 * @param wished the winner that the outgoing leader wants, which is its successor or itself; empty unless a leader started the election
 * @param asked the voters that were asked
 * @param responses the responses so far, including the coordinator's own
 * @param times how often the requests were sent
 * @param unanswered how many requests of this round each voter has not answered
 * @param ofFirstCount present only in a recount: per voter, how many upcoming responses may still belong to the first count
 */
public record ElectionRound(
        Kind kind,
        long term,
        Optional<BrokerId> wished,
        Set<BrokerId> asked,
        Map<BrokerId, RaftMessage.VoteResponse> responses,
        AtomicInteger times,
        Map<BrokerId, Integer> unanswered,
        Optional<Map<BrokerId, Integer>> ofFirstCount) {
    /** How many times a silent voter is asked before the round is abandoned. */
    private static final int MAX_ASKED = 4;

    /** A round without responses. */
    public ElectionRound(Kind kind, long term, Optional<BrokerId> wished, Set<BrokerId> asked) {
        this(kind, term, wished, asked, new HashMap<>(), new AtomicInteger(), new HashMap<>(), Optional.empty());
    }

    /**
     * Whether the votes must be collected again; see {@link VoteRules#needsRecount}. Not if the coordinator is the leader, whose term has
     * ended.
     */
    public boolean needsRecount(BrokerId winner, BrokerId organizer) {
        return kind == Kind.VOTE
                && wished.isEmpty()
                && ofFirstCount.isEmpty()
                && VoteRules.needsRecount(
                        Objects.requireNonNull(responses.get(winner)).voters(), organizer);
    }

    /** The recount round, which asks the voters that responded once more and keeps only the coordinator's own vote. */
    public ElectionRound recount(BrokerId organizer) {
        Set<BrokerId> again = new HashSet<>(asked);
        again.retainAll(responses.keySet());
        Map<BrokerId, RaftMessage.VoteResponse> own = new HashMap<>(responses);
        own.keySet().retainAll(Set.of(organizer));
        return new ElectionRound(
                kind, term, wished, again, own, new AtomicInteger(), new HashMap<>(), Optional.of(unanswered));
    }

    /** The request for a voter, which the caller sends. */
    public RaftMessage.VoteRequest requestFor(BrokerId voter) {
        unanswered.merge(voter, 1, Integer::sum);
        return new RaftMessage.VoteRequest(term, kind);
    }

    /** Records a response, unless it may have been sent before the recount began. */
    public void take(BrokerId voter, RaftMessage.VoteResponse response) {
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

    /** Whether every voter that was asked has responded. */
    public boolean complete() {
        return responses.keySet().containsAll(asked);
    }

    /** Whether the chosen successor was asked and has not answered yet. */
    public boolean awaitsWished() {
        return wished.filter(w -> asked.contains(w) && !responses.containsKey(w))
                .isPresent();
    }

    /** Whether to resend to the silent voters, in case the request or the response was lost. */
    public boolean isWorthAsking() {
        return wished.isEmpty()
                && !complete()
                && times.get() < MAX_ASKED
                && responses.values().stream().allMatch(b -> b.verdict() == Verdict.GRANTED);
    }

    /** A leader that one of the voters can reach. */
    public Optional<BrokerId> knownLeader() {
        for (RaftMessage.VoteResponse response : responses.values()) {
            if (response.verdict() == Verdict.LED) {
                return response.leader();
            }
        }
        return Optional.empty();
    }

    /** The responses so far, as the input of {@link VoteRules}. */
    public Map<BrokerId, VoteRules.Answer> answers() {
        return answers(responses);
    }

    /** Converts responses to the input of {@link VoteRules}. */
    public static Map<BrokerId, VoteRules.Answer> answers(Map<BrokerId, RaftMessage.VoteResponse> responses) {
        Map<BrokerId, VoteRules.Answer> answers = new HashMap<>();
        responses.forEach((voter, b) -> answers.put(voter, new VoteRules.Answer(b.verdict(), b.end(), b.voters())));
        return answers;
    }
}

package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica that may have lost acknowledged entries from outvoting one that has them. A replica is <em>in doubt</em> when its storage
 * engine has discarded bytes that may have been fsynced.
 *
 * <p>At first the replica acts like a blank one, so catching up with a leader ends the doubt. After a power cut there may be no leader and
 * every replica may be in doubt, so a leaderless replica also polls the voters. Once <em>all</em> have responded:
 *
 * <ul>
 *   <li>Their best log has every committed entry that still exists. Until its own log is as good, the replica votes only for a coordinator
 *       with such a log.
 *   <li>Any vote that it has forgotten is in a term that one of them remembers. It moves past their terms, and counts towards commits again.
 * </ul>
 *
 * <p>Confined to the group's thread.
 */
public final class Doubt {
    /** The replica of a consensus plugin. All methods run on the group's thread. */
    public interface Host extends Poller {
        /** Enters a later term, without a vote. */
        void enterTerm(long term);

        /** Makes the log durable. */
        void sync();
    }

    private static final int MAX_BACKOFF = 5;

    private final BrokerId self;
    private final StoredVote vote;
    private final Duration interval;
    private @Nullable Host host;

    /** Sent as the term of each poll, which responses echo. It is negative, so it matches no election, and differs at each start. */
    private long nonce;

    private int polls;

    /** The responses to the current poll. */
    private Map<BrokerId, RaftMessage.VoteResponse> responses = new HashMap<>();

    /** The responses to the previous poll, which stand in for those that have not arrived yet. */
    private Map<BrokerId, RaftMessage.VoteResponse> previous = Map.of();

    /** The best response to the latest poll that all voters answered; null before the first. */
    private RaftMessage.@Nullable VoteResponse best;

    /** @param interval the time between the first polls */
    public Doubt(BrokerId self, StoredVote vote, Duration interval) {
        this.self = self;
        this.vote = vote;
        this.interval = interval;
    }

    /** Starts polling if the replica is in doubt. */
    public void start(Host replica) {
        if (isOpen()) {
            host = replica;
            nonce = replica.now() | Long.MIN_VALUE;
            replica.after(Duration.ZERO, () -> poll(replica));
        }
    }

    /** Whether a pre-vote request is such a poll, rather than the start of an election. */
    public static boolean isPoll(RaftMessage.VoteRequest request) {
        return request.term() < 0;
    }

    /** Whether the replica is in doubt. It must not coordinate an election then. */
    public boolean isOpen() {
        return vote.isInDoubt();
    }

    /** Whether the replica must act like a blank one, because it is in doubt and has not heard from all voters. */
    public boolean isBlank() {
        return isOpen() && best == null;
    }

    /** Whether the doubt allows a vote for this coordinator, whose log is a lower bound for that of the leader it appoints. */
    public boolean mayVoteFor(BrokerId coordinator) {
        RaftMessage.VoteResponse response = responses.getOrDefault(coordinator, previous.get(coordinator));
        return !isOpen() || (response != null && isComplete(response.end()));
    }

    private boolean isComplete(LogEnd end) {
        return best != null && end.compareTo(best.end()) >= 0;
    }

    /** Ends the doubt durably. Call it when the replica has caught up with a leader, or has become one. */
    public void end() {
        vote.endDoubt();
        responses = new HashMap<>();
        previous = Map.of();
    }

    private void poll(Host replica) {
        endIfComplete(replica);
        if (!isOpen()) {
            return;
        }
        Set<BrokerId> asked = new HashSet<>(replica.voters());
        responses.values().forEach(response -> asked.addAll(response.voters())); // this log's voters may be outdated
        asked.retainAll(replica.reachable());
        asked.remove(self);
        previous = responses;
        responses = new HashMap<>();
        if (!replica.hasLeader()) {
            asked.stream()
                    .sorted()
                    .forEach(voter -> replica.send(voter, new RaftMessage.VoteRequest(nonce, VoteRules.Kind.PRE_VOTE)));
            conclude(replica);
        }
        polls = Math.min(polls + 1, MAX_BACKOFF);
        replica.after(interval.multipliedBy(polls), () -> poll(replica));
    }

    /** Records a pre-vote response, unless it belongs to another request. */
    public void onVoteResponse(BrokerId from, RaftMessage.VoteResponse response) {
        if (host != null && isOpen() && response.asked() == nonce) {
            responses.put(from, response);
            conclude(host);
        }
    }

    private void conclude(Host replica) {
        responses.put(self, replica.preVote(nonce));
        List<RaftMessage.VoteResponse> all = List.copyOf(responses.values());
        RaftMessage.VoteResponse latest = all.stream()
                .max(Comparator.comparing(RaftMessage.VoteResponse::end))
                .orElseThrow();
        // A new term would depose a leader, from which this replica can catch up instead.
        boolean hasLeader = all.stream().anyMatch(response -> response.verdict() == VoteRules.Verdict.LED);
        if (hasLeader || !responses.keySet().containsAll(latest.voters())) {
            return;
        }
        if (best == null) {
            // A blank voter reports term 0, whatever its log has.
            long term = all.stream()
                    .mapToLong(RaftMessage.VoteResponse::term)
                    .reduce(latest.end().term(), Math::max);
            replica.enterTerm(term + 1);
        }
        best = latest;
        endIfComplete(replica);
        replica.electSoon();
    }

    private void endIfComplete(Host replica) {
        if (isOpen() && isComplete(replica.preVote(nonce).end())) {
            replica.sync();
            end();
        }
    }
}

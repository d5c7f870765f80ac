package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.Quorum;
import io.gokafka.raft.rules.VoteRules;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets a replica lead without a majority, after an operator has declared the other replicas lost. It first sends a pre-vote to all
 * reachable brokers, and fails if a normal election is possible or a reachable replica does not respond. The replica with the most
 * up-to-date log then starts a term as the only voter. The lowest id breaks ties, so that two replicas asked at the same time do not both
 * lead. Confined to the group's thread.
 */
public final class UncleanElection {
    /** The replica of a consensus plugin that holds the election. All methods run on the group's thread. */
    public interface Host extends Poller {
        /** The replica's current term. */
        long term();

        /** Stores the replica's own vote in a term, and leads that term as the only voter. */
        void leadAlone(long term);
    }

    /** How many terms an unclean election skips. More than this replica can have missed, so that no term of a lost replica is reused. */
    private static final long UNKNOWN_TERMS = 1 << 16;

    /**
     * Whether an unclean election happened after a log's last term. Until it has an entry from that election's leader, the replica must
     * neither lead nor help to elect a second leader.
     *
     * @param term the replica's current term
     * @param lastTerm the term of the replica's last entry
     */
    public static boolean isLeftBehind(GroupSpec spec, long term, long lastTerm) {
        return ReplicaGroup.wasLedAloneBetween(
                lastTerm, Math.max(term, spec.lastTerm().getAsLong()));
    }

    /**
     * The exception for a leader's log that conflicts with committed entries, which Raft rules out (section 5.4.3). If the terms show an
     * unclean election, the follower's log is obsolete. Otherwise a majority has lost committed entries, and this log may be their last
     * copy.
     *
     * @param term the leader's term
     * @param lastTerm the term of the follower's last entry
     */
    public static RuntimeException diverged(long index, long term, long lastTerm, long commit) {
        String what = "the leader's log in term " + term + " diverges at index " + index
                + " from this replica's log, which is committed up to " + commit;
        return ReplicaGroup.wasLedAloneBetween(lastTerm, term)
                ? new ConsensusException.Diverged(what + ": the group has continued without this replica")
                : new InvariantBroken(what
                        + ": other replicas have lost committed entries, so this one is stopping. To follow the others and keep this log,"
                        + " stop the broker and run 'gokafka storage rejoin DIR --keep-only-replicas'");
    }

    /** One round of pre-votes. {@code needed} are the brokers that may have a replica, and so must answer. */
    private record Inquiry(
            long term,
            long begunAt,
            Set<BrokerId> asked,
            Set<BrokerId> needed,
            boolean acceptsLoss,
            Map<BrokerId, RaftMessage.VoteResponse> responses,
            CompletableFuture<BrokerId> done) {}

    private final BrokerId self;
    private final GroupSpec spec;
    private final Duration voteTimeout;
    private final Host host;
    private @Nullable Inquiry inquiry;

    /** Sends nothing until {@link #lead} is called. */
    public UncleanElection(BrokerId self, GroupSpec spec, Duration voteTimeout, Host host) {
        this.self = self;
        this.spec = spec;
        this.voteTimeout = voteTimeout;
        this.host = host;
    }

    /** Asks all reachable brokers, voters or not, because a log may predate the last change of voters. A concurrent call gets the same result. */
    public void lead(Collection<BrokerId> replicas, boolean acceptsLoss, CompletableFuture<BrokerId> done) {
        Inquiry now = inquiry;
        if (now == null) {
            inquire(replicas, acceptsLoss, done);
        } else {
            var _ = now.done().whenComplete((leader, fault) -> {
                if (fault == null) {
                    done.complete(leader);
                } else {
                    done.completeExceptionally(fault);
                }
            });
        }
    }

    private void inquire(Collection<BrokerId> replicas, boolean acceptsLoss, CompletableFuture<BrokerId> done) {
        long term = host.term() + 1;
        Set<BrokerId> asked = new HashSet<>(host.reachable());
        asked.remove(self);
        Set<BrokerId> needed = new TreeSet<>(Comparator.comparing(BrokerId::value));
        needed.addAll(replicas);
        Inquiry begun = new Inquiry(term, host.now(), asked, needed, acceptsLoss, new HashMap<>(), done);
        inquiry = begun;
        begun.responses().put(self, host.preVote(term));
        asked.forEach(other -> host.send(other, new RaftMessage.VoteRequest(term, Kind.PRE_VOTE)));
        host.after(voteTimeout, () -> conclude(begun, true));
        conclude(begun, false);
    }

    /** Records a pre-vote response, unless it belongs to another request. */
    public void onVoteResponse(BrokerId from, RaftMessage.VoteResponse response) {
        Inquiry now = inquiry;
        if (now != null && response.kind() == Kind.PRE_VOTE && response.asked() == now.term()) {
            now.responses().put(from, response);
            conclude(now, false);
        }
    }

    /** Fails the running inquiry. */
    public void end(ConsensusException why) {
        Inquiry ended = inquiry;
        inquiry = null;
        if (ended != null) {
            ended.done().completeExceptionally(why);
        }
    }

    @SuppressWarnings("ReferenceEquality") // identity: whether the inquiry is still the current one
    private void conclude(Inquiry ending, boolean overdue) {
        if (inquiry == ending && (overdue || ending.responses().keySet().containsAll(ending.asked()))) {
            obstacle(ending)
                    .ifPresentOrElse(
                            why -> ending.done().completeExceptionally(new ConsensusException.Refused(why, null)),
                            () -> decide(ending));
            inquiry = null; // last: if the disk fails before, end() completes the future
        }
    }

    private Optional<String> obstacle(Inquiry ending) {
        if (!host.reachable().contains(self)) {
            return Optional.of("the replica is not connected to its peers yet; try again");
        }
        if (host.hasLeader() || ending.responses().values().stream().anyMatch(b -> b.verdict() == Verdict.LED)) {
            return Optional.of("the group already has a leader");
        }
        boolean isElecting = host.term() >= ending.term(); // a term has begun since the inquiry
        if (isElecting || canElect(ending)) {
            host.electSoon();
            return Optional.of("enough replicas are available and will elect a leader automatically");
        }
        Set<BrokerId> silent = new LinkedHashSet<>(ending.needed());
        silent.removeAll(ending.responses().keySet());
        if (!silent.isEmpty()) {
            return Optional.of(
                    "the replicas on " + silent + " did not respond, although those brokers are up: try again, or"
                            + " stop any broker whose replica is lost");
        }
        if (host.now() - ending.begunAt() > 2 * voteTimeout.toNanos()) {
            // Another replica may have given up waiting for this one and become leader by now.
            return Optional.of("the replica was delayed and the responses it collected are stale; try again");
        }
        return Optional.empty();
    }

    /**
     * Whether the best log is certain to have every committed entry, because each majority of its voters includes one that responded. A
     * voter counts only if it is still in that log's last term, since the leader of a later term may have changed the voters.
     */
    public static boolean hasAllCommitted(Map<BrokerId, RaftMessage.VoteResponse> responses) {
        RaftMessage.VoteResponse best = Objects.requireNonNull(responses.get(leader(responses)));
        return !Quorum.isMajority(best.voters(), voter -> {
            RaftMessage.VoteResponse answer = responses.get(voter);
            return answer == null
                    || answer.verdict() != Verdict.GRANTED
                    || answer.term() != best.end().term();
        });
    }

    private boolean canElect(Inquiry ending) {
        return VoteRules.afterProbe(host.voters(), ElectionRound.answers(ending.responses()))
                .filter(kind -> kind == Kind.VOTE || spec.mayBeNew().getAsBoolean())
                .isPresent();
    }

    private void decide(Inquiry ending) {
        if (!ending.acceptsLoss() && !hasAllCommitted(ending.responses())) {
            ending.done()
                    .completeExceptionally(new ConsensusException.Indeterminate(
                            "the latest acknowledged records may exist only on the missing replicas"));
            return;
        }
        BrokerId leader = leader(ending.responses());
        if (leader.equals(self)) {
            // A replica that has lost its vote answers with term 0, whatever its log has.
            host.leadAlone(ending.responses().values().stream()
                            .mapToLong(response ->
                                    Math.max(response.term(), response.end().term()))
                            .reduce(spec.lastTerm().getAsLong(), Math::max)
                    + UNKNOWN_TERMS);
        }
        ending.done().complete(leader);
    }

    private static BrokerId leader(Map<BrokerId, RaftMessage.VoteResponse> responses) {
        return responses.entrySet().stream()
                .max(Comparator.comparing((Map.Entry<BrokerId, RaftMessage.VoteResponse> response) ->
                                response.getValue().end())
                        .thenComparing(response -> response.getKey().value(), Comparator.reverseOrder()))
                .orElseThrow()
                .getKey();
    }
}

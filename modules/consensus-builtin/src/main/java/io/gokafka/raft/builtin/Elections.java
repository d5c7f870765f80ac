package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.ElectionRound;
import io.gokafka.raft.rules.VoteRules;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A replica's part in elections: it responds to vote requests and acts as election coordinator (see {@link VoteRules}). Elections are
 * retried for as long as there is no leader and a majority is reachable. Confined to the group's thread.
 */
final class Elections {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

    private final GroupContext context;
    private final RoleChanges roles;
    private final ElectionTimeouts timeouts;
    private final ElectionBackoff backoff;
    private final Alarm nextTry;
    private final Alarm abstention;
    private final LeaderSearch search;

    /**
     * The round that this replica is coordinating, or null. Volatile so that the timer thread can skip waking the group for a finished
     * round.
     */
    private volatile @Nullable ElectionRound round;

    /** The highest term seen in any vote response. Never decreases; the vote that follows a pre-vote uses a higher term. */
    private long highestTerm;

    /**
     * The term in which this replica accepts {@link RaftMessage.Elected}, or 0. Set by granting a vote and cleared by accepting the
     * message. It is not persisted, so a duplicate that arrives after a restart cannot start the term again.
     */
    private long mayBeNamedIn;

    /** The previous leader, if it stepped down while still reachable. Cleared by {@link #cancel}. */
    private Optional<BrokerId> resigned = Optional.empty();

    Elections(GroupContext context, RoleChanges roles) {
        this.context = context;
        this.roles = roles;
        this.nextTry = new Alarm(context);
        this.abstention = new Alarm(context);
        this.search = new LeaderSearch(context, roles);
        this.timeouts = new ElectionTimeouts(context);
        this.backoff = new ElectionBackoff(timeouts::otherElection);
    }

    LeaderSearch search() {
        return search;
    }

    /** Starts a pre-vote, followed by a real election if that can succeed. */
    void organize() {
        if (round == null
                && !roles.leads()
                && !abstention.isSet()
                && context.mayElect()
                && roles.liveLeader().isEmpty()) {
            begin(Kind.PRE_VOTE, context.termState().term() + 1, Optional.empty());
        }
    }

    /** The leader starts an election for the next term, in favour of itself or of a successor. */
    void succeed(BrokerId wished) {
        round = null;
        begin(Kind.VOTE, context.termState().term() + 1, Optional.of(wished));
    }

    /** Neither votes nor coordinates for the length of one election, because a vote would have to wait for this replica's slow disk. */
    void abstain() {
        abstention.set(timeouts.otherElection(), this::retryLater);
    }

    /** Remembers a leader that resigned. It is probably unfit to lead, so it loses a tie against this coordinator. */
    void leaderLeft(Optional<BrokerId> stillReachable) {
        resigned = stillReachable;
    }

    /** Stops electing: a leader was found, or the majority was lost. */
    void cancel() {
        round = null;
        backoff.end();
        nextTry.cancel();
        search.cancel();
        abstention.cancel();
        resigned = Optional.empty();
    }

    private void begin(Kind kind, long term, Optional<BrokerId> wished) {
        Set<BrokerId> asked = new HashSet<>(context.peers().reachableVoters());
        asked.remove(context.self());
        ElectionRound begun = new ElectionRound(kind, term, wished, asked);
        round = begun;
        RaftMessage.VoteResponse own = answer(context.self(), kind, term);
        begun.responses().put(context.self(), own);
        if (kind != Kind.PRE_VOTE && own.verdict() != Verdict.GRANTED) {
            // The coordinator's own vote keeps it from holding two elections in one term.
            giveUp();
            return;
        }
        ask(begun);
        conclude(begun, false);
    }

    /** Sends the vote request to the voters that have not answered. */
    private void ask(ElectionRound asking) {
        asking.times().incrementAndGet();
        for (BrokerId voter : asking.asked()) {
            if (!asking.responses().containsKey(voter)) {
                context.transport().send(voter, asking.requestFor(voter));
            }
        }
        concludeAfter(timeouts.answers(), asking);
    }

    @SuppressWarnings("ReferenceEquality") // identity: whether the round is still the current one
    private void concludeAfter(Duration delay, ElectionRound ending) {
        context.afterIf(delay, () -> round == ending, () -> conclude(ending, true));
    }

    /**
     * Asks newly reachable replicas who the leader is. A new group asks only the first voter, which either coordinates the election or
     * knows the leader.
     */
    void greet(List<BrokerId> joined) {
        boolean isNew = mayBeOpening() && context.mayElect();
        for (BrokerId other : joined) {
            if (!isNew || context.peers().reachableVoters().getFirst().equals(other)) {
                search.askLeader(other);
            }
        }
    }

    /**
     * Handles a replica that has just opened the group: resends the vote request that it missed, or starts the election that was waiting
     * for it.
     */
    void opened(BrokerId replica) {
        ElectionRound now = round;
        if (now == null
                && context.peers().reachableVoters().indexOf(context.self()) == 0
                && backoff.left(context.now()) == 0) {
            organize();
        } else if (now != null
                && now.asked().contains(replica)
                && !now.responses().containsKey(replica)) {
            context.transport().send(replica, now.requestFor(replica));
        }
    }

    private void endPause() {
        if (backoff.forgetRefusals()) {
            nextTry.cancel();
        }
    }

    void peersChanged() {
        endPause();
        ElectionRound now = round;
        backoff.onlyFor(context.peers().reachableVoters()::contains);
        if (now != null) {
            now.asked().retainAll(context.peers().reachableVoters());
            conclude(now, false);
        }
    }

    void onVoteRequest(BrokerId from, RaftMessage.VoteRequest request) {
        if (abstention.isSet()) {
            return;
        }
        RaftMessage.VoteResponse response = answer(from, request.kind(), request.term());
        context.transport().send(from, response);
        if (Doubt.isPoll(request)) {
            return;
        }
        if (request.kind() == Kind.PRE_VOTE && response.verdict() != Verdict.LED) {
            letGoFirst(from);
        }
        if (response.verdict() == Verdict.LED && !roles.leads()) {
            // The coordinator sees no leader. Perhaps the leader has resigned, and only this replica missed that.
            roles.liveLeader()
                    .ifPresent(
                            leader -> context.transport().send(leader, new RaftMessage.LeaderQuery(response.term())));
        }
    }

    /** When two replicas run pre-votes at the same time, the less preferred one yields. */
    private void letGoFirst(BrokerId asking) {
        List<BrokerId> inReach = context.peers().reachableVoters();
        int rank = inReach.indexOf(asking);
        if (rank >= 0 && rank < inReach.indexOf(context.self()) && backoff.giveWay(asking, context.now())) {
            endProbe();
        }
    }

    private void endProbe() {
        if (round != null && round.kind() == Kind.PRE_VOTE) {
            round = null;
        }
    }

    /** Decides the response to a vote request. A granted vote is persisted before this returns; a pre-vote changes nothing. */
    RaftMessage.VoteResponse answer(BrokerId organizer, Kind kind, long term) {
        TermState termState = context.termState();
        boolean isBarred = !termState.doubt().mayVoteFor(organizer);
        VoteRules.Voter self = new VoteRules.Voter(
                termState.term(),
                termState.votedFor(),
                roles.liveLeader(),
                termState.blank() || context.isLeftBehind() || isBarred,
                context.logState().end());
        boolean lost = kind == Kind.FIRST_VOTE
                && (isBarred || !context.options().spec().mayBeNew().getAsBoolean());
        Verdict verdict = lost ? Verdict.BLANK : VoteRules.answer(self, kind, term, organizer);
        if (verdict == Verdict.GRANTED && kind != Kind.PRE_VOTE) {
            context.syncNow(); // the reported log end must survive a crash
            roles.voteGiven(organizer);
            termState.vote(term, organizer);
            mayBeNamedIn = term;
            context.countElectionEvent();
            endPause();
            if (!organizer.equals(context.self())) {
                endProbe();
                backoff.await(organizer, context.now());
            }
            retryLater();
        }
        return new RaftMessage.VoteResponse(
                termState.term(),
                term,
                kind,
                verdict,
                context.logState().end(),
                context.logState().voters(),
                roles.liveLeader());
    }

    void onVoteResponse(BrokerId from, RaftMessage.VoteResponse response) {
        ElectionRound now = round;
        highestTerm = Math.max(highestTerm, response.term());
        if (now != null
                && response.kind() == now.kind()
                && response.asked() == now.term()
                && now.asked().contains(from)) {
            now.take(from, response);
            conclude(now, false);
        }
    }

    /** Ends a round that is decided or overdue. Otherwise the round waits for more responses. */
    @SuppressWarnings("ReferenceEquality") // identity: whether the round is still the current one
    private void conclude(ElectionRound ending, boolean overdue) {
        if (round != ending) {
            return;
        }
        if (ending.kind() == Kind.PRE_VOTE) {
            concludeProbe(ending, overdue);
        } else {
            concludeVote(ending, overdue);
        }
    }

    private void concludeProbe(ElectionRound probe, boolean overdue) {
        List<BrokerId> voters = context.logState().voters();
        Optional<BrokerId> leader = probe.knownLeader();
        Optional<Kind> next = VoteRules.afterProbe(voters, probe.answers());
        if (leader.isPresent()) {
            round = null;
            search.roundFailed(probe);
            roles.electionFailed(); // a former leader may never hear from its successor
            search.askLeader(leader.get());
            retryAfterRefusal();
        } else if (next.filter(k -> k == Kind.FIRST_VOTE && !allVotersAnswered(probe))
                        .isPresent()
                && isYoung()) {
            // A voter that misses the first election stays blank and cannot vote until it has caught up, so a new group
            // waits for all of its voters.
            if (overdue) {
                giveUpUnlessOpening(probe);
            }
        } else if (next.isPresent() && (probe.complete() || overdue)) {
            begin(next.get(), Math.max(context.termState().term(), highestTerm) + 1, Optional.empty());
        } else if (next.filter(k -> k == Kind.VOTE).isPresent()) {
            concludeAfter(timeouts.grace(), probe);
        } else if (probe.complete() || overdue) {
            giveUpUnlessOpening(probe);
        }
    }

    private void retryAfterRefusal() {
        Duration pause = backoff.refusedAsLed(context.now());
        if (pause.isZero()) {
            context.after(timeouts.soon(), this::organize); // the voter may not know yet that the leader is gone
        } else {
            nextTry.cancel();
            nextTry.set(pause, this::retry);
        }
    }

    /** In a new group, a silent voter has most likely not opened the group yet. It is asked again once it does; see {@link #opened}. */
    private void giveUpUnlessOpening(ElectionRound probe) {
        boolean allWereAsked =
                probe.asked().size() == context.logState().voters().size() - 1;
        if (mayBeOpening() && allWereAsked && !probe.complete()) {
            concludeAfter(timeouts.nextLookAtVoters(), probe);
        } else {
            giveUp();
        }
    }

    private boolean mayBeOpening() {
        return context.termState().term() == 0 && isYoung();
    }

    private boolean allVotersAnswered(ElectionRound probe) {
        return probe.responses().keySet().containsAll(context.logState().voters());
    }

    private boolean isYoung() {
        return timeouts.leftForAllVoters().isPositive();
    }

    private void concludeVote(ElectionRound vote, boolean overdue) {
        if (context.termState().term() != vote.term()) {
            // This replica has voted in a later term since, with the log it had then. It must not lead the earlier
            // term.
            giveUp();
            return;
        }
        Map<BrokerId, VoteRules.Answer> answers = vote.answers();
        Optional<BrokerId> leader = vote.wished().isPresent()
                ? VoteRules.leader(answers, vote.wished().get())
                : VoteRules.leader(answers);
        if (leader.isPresent() && leader.equals(resigned)) {
            leader = VoteRules.leader(answers, context.self());
        }
        if (leader.isPresent() && (vote.complete() || overdue || isBestOfNewGroup(vote, leader.get()))) {
            decide(vote, leader.get());
        } else if (leader.isPresent() && !vote.awaitsWished()) {
            concludeAfter(timeouts.grace(), vote);
        } else if (overdue && vote.isWorthAsking()) {
            ask(vote);
        } else if (vote.complete() || overdue) {
            giveUp();
        }
    }

    /** Whether no outstanding response can change the winner, because all logs are empty and {@code leader} is the preferred voter. */
    private boolean isBestOfNewGroup(ElectionRound vote, BrokerId leader) {
        return vote.kind() == Kind.FIRST_VOTE
                && leader.equals(context.logState().voters().getFirst());
    }

    private void decide(ElectionRound vote, BrokerId winner) {
        if (vote.needsRecount(winner, context.self())) {
            ElectionRound recount = vote.recount(context.self());
            round = recount;
            ask(recount);
        } else {
            round = null;
            announce(winner, vote.term());
        }
    }

    private void announce(BrokerId leader, long term) {
        if (leader.equals(context.self())) {
            roles.becomeLeader(term);
        } else {
            context.transport().send(leader, new RaftMessage.Elected(term));
            backoff.await(leader, context.now());
            retryLater();
        }
    }

    private void giveUp() {
        Optional.ofNullable(round).ifPresent(search::roundFailed);
        round = null;
        roles.electionFailed();
        retryLater();
    }

    /**
     * Takes over as leader when the coordinator that has this replica's vote says so. A duplicate message must not start the term again,
     * which would give it two first entries.
     */
    void onElected(BrokerId from, RaftMessage.Elected elected) {
        TermState termState = context.termState();
        boolean ours = elected.term() == termState.term()
                && elected.term() == mayBeNamedIn
                && termState.votedFor().filter(from::equals).isPresent();
        if (ours && termState.leader().isEmpty() && !roles.leads()) {
            mayBeNamedIn = 0;
            roles.becomeLeader(elected.term());
        }
    }

    /** Schedules the next check for a leader. A less preferred replica checks later. */
    void retryLater() {
        if (nextTry.isSet()) {
            return;
        }
        int rank = Math.max(0, context.peers().reachableVoters().indexOf(context.self()));
        Duration turn = timeouts.turn(rank, backoff.left(context.now()));
        nextTry.set(context.mayElect() ? turn : ASK_AGAIN, this::retry);
    }

    private void retry() {
        if (roles.leads() || roles.liveLeader().isPresent()) {
            return;
        }
        search.askAroundLater();
        if (context.mayElect() && context.peers().reachesMajority()) {
            if (round == null && backoff.left(context.now()) == 0 && !awaitsFirstVoter()) {
                organize();
            }
            retryLater();
        } else if (!context.mayElect()) {
            search.askEveryone();
            retryLater();
        }
    }

    /** A new group waits for all its voters anyway, so the other voters leave the election to the first voter. */
    private boolean awaitsFirstVoter() {
        return mayBeOpening() && context.peers().reachableVoters().indexOf(context.self()) > 0;
    }
}

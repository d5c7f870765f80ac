package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.ElectionObstacle;
import io.gokafka.raft.rules.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the leader or triggers an election. The library holds elections only on view changes, but a replica can also open or close while
 * its broker stays in the view. A leaderless replica therefore polls the others for their {@link Note.Standing}. Like a pre-vote, polling
 * does not raise the term (Raft dissertation, section 9.6).
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class LeaderSearch {
    /** How long a new group waits for all its voters, so that the preferred one becomes leader. In nanoseconds. */
    private static final long NEW_GROUP_WAIT = Duration.ofSeconds(2).toNanos();

    /** A search that takes this many nanoseconds is logged with its cause. */
    private static final long REPORT_AFTER = Duration.ofSeconds(5).toNanos();

    private static final int MAX_BACKOFF = 5;
    private static final int MAX_DOUBLINGS = 4;

    private final Group group;
    private final long openedAt;

    /** The latest state that each replica has reported. Cleared by every poll and by {@link #askSoon}. */
    private final Map<BrokerId, Note.Standing> standings = new HashMap<>();

    /** Polls since the last {@link #askSoon}. It sets the backoff, and from the third poll on every reachable broker is asked. */
    private int attempts;

    /** Votes cast since this replica last knew a leader. It sets the backoff of {@link #voteTimeout}. */
    private int votesWithoutLeader;

    /** When the latest poll was sent. Like all times here, in {@link Group#now} nanoseconds. */
    private long askedAt;

    /** When the first poll of this search was sent; empty while a leader is known. */
    private OptionalLong searchingSince = OptionalLong.empty();

    private long askAgainAt;

    /** After voting, this replica neither polls nor starts an election until this time, or until it learns of a leader. */
    private long quietUntil;

    /** The end of the period started by {@link #abstain}. */
    private long abstainsUntil;

    /** Calls of {@link #checkLeader} since the leader's last append or snapshot. The third makes this replica forget the leader. */
    private int unansweredChecks;

    LeaderSearch(Group group) {
        this.group = group;
        openedAt = group.now();
        askAgainAt = openedAt;
        quietUntil = openedAt;
        abstainsUntil = openedAt;
    }

    /**
     * Decides whether a replica should coordinate an election. The coordinator is the first voter among those whose logs end in the latest
     * term. This is a pure function.
     *
     * @param standings the state that each replica has reported, including this one
     * @param mayBeginWithoutAll whether a new group has waited long enough for its last voters
     */
    static Optional<GuardedElection.Round> decide(
            BrokerId self, List<BrokerId> voters, Map<BrokerId, Note.Standing> standings, boolean mayBeginWithoutAll) {
        Note.Standing own = Objects.requireNonNull(standings.get(self));
        List<BrokerId> answered = new ArrayList<>();
        Set<BrokerId> willVote = new HashSet<>();
        BrokerId organizer = null;
        long latestTerm = -1;
        for (BrokerId voter : voters) {
            Note.Standing standing = standings.get(voter);
            if (standing == null) {
                continue;
            }
            if (standing.leader().isPresent()) {
                return Optional.empty();
            }
            answered.add(voter);
            if (!standing.blank() && standing.lastTerm() <= own.lastTerm()) {
                willVote.add(voter);
            }
            if (!standing.blank()
                    && standing.voter()
                    && standing.lastTerm() > latestTerm
                    && isAccepted(voter, standings)) {
                organizer = voter;
                latestTerm = standing.lastTerm();
            }
        }
        if (Quorum.isMajority(voters, willVote::contains)) {
            return self.equals(organizer)
                    ? Optional.of(new GuardedElection.Round(willVote, ableFirst(voters, standings), false))
                    : Optional.empty();
        }
        // A voter that has lost its disk looks new. While only a minority has, another voter remembers the group.
        boolean isNew = standings.values().stream().allMatch(Note.Standing::mayBegin)
                && (answered.size() == voters.size()
                        || (mayBeginWithoutAll && willVote.isEmpty() && Quorum.isMajority(voters, answered::contains)));
        return isNew && answered.getFirst().equals(self)
                ? Optional.of(new GuardedElection.Round(Set.copyOf(answered), voters, true))
                : Optional.empty();
    }

    /** A replica in doubt accepts only coordinators with the best log, and so does not accept itself. */
    private static boolean isAccepted(BrokerId coordinator, Map<BrokerId, Note.Standing> standings) {
        for (Note.Standing standing : standings.values()) {
            if (!standing.blank() && !standing.accepts(coordinator)) {
                return false;
            }
        }
        return true;
    }

    /** Orders the voters for tie-breaks, with those that cannot reach a majority last. */
    private static List<BrokerId> ableFirst(List<BrokerId> voters, Map<BrokerId, Note.Standing> standings) {
        return voters.stream()
                .sorted(Comparator.comparing(voter ->
                        standings.containsKey(voter) && !standings.get(voter).voter()))
                .toList();
    }

    /** Sits out one election, as voter and as coordinator, because a vote would have to wait for this replica's slow disk. */
    void abstain() {
        abstainsUntil = group.now() + 3 * voteTimeout();
    }

    boolean abstains() {
        return abstainsUntil - group.now() > 0;
    }

    /** Discards the responses so far, which may be stale, and resets the backoff so that the next poll is due immediately. */
    void askSoon() {
        attempts = 0;
        askAgainAt = group.now();
        standings.clear();
    }

    /**
     * How long to wait for responses, in nanoseconds. It is longer while many groups are electing, and doubles with each failed election up
     * to a limit, so that slow brokers still elect a leader.
     */
    long voteTimeout() {
        boolean manyElect = group.options().electionRate().isHigh(group.now());
        long usual = group.options().settings().voteTimeout().toNanos() * (manyElect ? 4 : 1);
        return usual << Math.clamp(votesWithoutLeader - 1, 0, MAX_DOUBLINGS);
    }

    /** After voting, a replica gives that election time to finish before it coordinates one itself. */
    void voted() {
        votesWithoutLeader++;
        group.options().electionRate().count(group.now());
        quietUntil = group.now() + 2 * voteTimeout();
        askSoon();
    }

    void heard(BrokerId from, Note.Standing standing) {
        if (group.leader().isPresent()) {
            return;
        }
        boolean isNews = !standing.equals(standings.put(from, standing));
        // The leader may be a broker that this replica's log does not list yet.
        standing.leader()
                .filter(leader -> isNews && !standings.containsKey(leader) && !leader.equals(group.self()))
                .ifPresent(leader -> group.outbox().send(leader, group.standing(true)));
    }

    /** While there is no leader, starts an election if the responses allow it, or polls again when that is due. */
    void step() {
        long now = group.now();
        if (group.leader().isPresent()) {
            votesWithoutLeader = 0;
            searchingSince = OptionalLong.empty();
            quietUntil = now;
            askSoon();
        } else if (!group.election().isOrganizing() && now - quietUntil >= 0) {
            unansweredChecks = 0;
            if (!organizeIfDue(now) && now - askAgainAt >= 0) {
                ask(now);
                organizeIfDue(now); // a single voter needs no answers
            }
        }
    }

    private void reportIfStuck(long now) {
        searchingSince = OptionalLong.of(searchingSince.orElse(now));
        if (attempts > 0
                && now - searchingSince.getAsLong() >= REPORT_AFTER
                && group.voters().contains(group.self())) {
            group.options()
                    .health()
                    .electionFailed(group.spec().id(), ElectionObstacle.explain(group.voters(), this::obstacleOf));
        }
    }

    private Optional<ElectionObstacle> obstacleOf(BrokerId voter) {
        Note.Standing standing = voter.equals(group.self()) ? group.standing(false) : standings.get(voter);
        if (standing == null) {
            return Optional.of(
                    group.network().reachable().contains(voter)
                            ? ElectionObstacle.SILENT
                            : ElectionObstacle.UNREACHABLE);
        }
        if (standing.leader().filter(leader -> !leader.equals(voter)).isPresent()) {
            return Optional.of(ElectionObstacle.LED);
        }
        return Optional.of(ElectionObstacle.BLANK).filter(_ -> standing.blank() && !standing.mayBegin());
    }

    private void ask(long now) {
        reportIfStuck(now);
        standings.clear();
        attempts++;
        askedAt = now;
        askAgainAt = now + voteTimeout() * Math.min(attempts, MAX_BACKOFF);
        // The group may have moved to other brokers while this replica was away.
        Collection<BrokerId> asked = attempts > 2 ? group.network().reachable() : group.otherVoters();
        Note.Standing own = group.standing(true);
        asked.stream()
                .filter(broker -> !broker.equals(group.self()))
                .forEach(broker -> group.outbox().send(broker, own));
    }

    private boolean organizeIfDue(long now) {
        boolean allAnswered = group.otherVoters().stream()
                .filter(group.network().reachable()::contains)
                .allMatch(standings::containsKey);
        if (attempts == 0 || (!allAnswered && now - askedAt < voteTimeout())) {
            return false;
        }
        standings.put(group.self(), group.standing(false));
        Optional<GuardedElection.Round> round =
                decide(group.self(), group.voters(), standings, now - openedAt >= NEW_GROUP_WAIT);
        round.ifPresent(group.election()::organize);
        return round.isPresent();
    }

    /** Polls the leader of an idle group, because its replica may have closed without being able to announce that. */
    void checkLeader() {
        group.leader().filter(leader -> !leader.equals(group.self())).ifPresent(leader -> {
            if (++unansweredChecks > 2) {
                group.forgetLeader();
            } else {
                group.outbox().send(leader, group.standing(true));
            }
        });
    }

    void heardFromLeader() {
        unansweredChecks = 0;
    }
}

package io.gokafka.consensus.jgroups.library;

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
 * Finds the leader, or has one elected. The library elects only when the view changes, but a replica also opens and closes while its broker
 * stays in the view. So a replica without a leader asks the others where they stand. Asking raises no term (Raft dissertation, section 9.6).
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class LeaderSearch {
    /** A new group waits so long for all of its voters, so that the preferred one leads. */
    private static final long NEW_GROUP_WAIT = Duration.ofSeconds(2).toNanos();

    /** A search that lasts so long is logged with its reason. */
    private static final long REPORT_AFTER = Duration.ofSeconds(5).toNanos();

    private static final int MAX_BACKOFF = 5;
    private static final int MOST_DOUBLINGS = 4;

    private final Group group;
    private final long openedAt;
    private final Map<BrokerId, Note.Standing> standings = new HashMap<>();
    private int attempts;
    private int votesWithoutLeader;
    private long askedAt;
    private OptionalLong searchingSince = OptionalLong.empty();
    private long askAgainAt;
    private long quietUntil;
    private long abstainsUntil;
    private int unansweredChecks;

    LeaderSearch(Group group) {
        this.group = group;
        openedAt = group.now();
        askAgainAt = openedAt;
        quietUntil = openedAt;
        abstainsUntil = openedAt;
    }

    /**
     * Decides whether a replica organises an election. Pure. The organiser is the first voter among those whose log has the latest term.
     *
     * @param standings what the replicas have answered, this one included
     * @param mayBeginWithoutAll whether a new group has waited long enough for its last voters
     */
    static Optional<GuardedElection.Round> decide(
            BrokerId self, List<BrokerId> voters, Map<BrokerId, Note.Standing> standings, boolean mayBeginWithoutAll) {
        Note.Standing own = Objects.requireNonNull(standings.get(self));
        List<BrokerId> answered = new ArrayList<>();
        Set<BrokerId> willVote = new HashSet<>();
        BrokerId organiser = null;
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
            if (!standing.blank() && standing.voter() && standing.lastTerm() > latestTerm) {
                organiser = voter;
                latestTerm = standing.lastTerm();
            }
        }
        if (Quorum.isMajority(voters, willVote::contains)) {
            return self.equals(organiser)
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

    /** A voter that reaches no majority wins no tie. */
    private static List<BrokerId> ableFirst(List<BrokerId> voters, Map<BrokerId, Note.Standing> standings) {
        return voters.stream()
                .sorted(Comparator.comparing(voter ->
                        standings.containsKey(voter) && !standings.get(voter).voter()))
                .toList();
    }

    /** Neither votes nor organises for the time of one election, because a vote would wait for this replica's slow disk. */
    void abstain() {
        abstainsUntil = group.now() + 3 * voteTimeout();
    }

    boolean abstains() {
        return abstainsUntil - group.now() > 0;
    }

    /** The view has changed, so earlier answers say little. */
    void askSoon() {
        attempts = 0;
        askAgainAt = group.now();
        standings.clear();
    }

    /** Nanoseconds to wait for answers, which come later while many groups elect. Each election without a result doubles the time, so slow brokers still elect a leader. */
    long voteTimeout() {
        boolean manyElect = group.options().electionRate().isHigh(group.now());
        long usual = group.options().settings().voteTimeout().toNanos() * (manyElect ? 4 : 1);
        return usual << Math.clamp(votesWithoutLeader - 1, 0, MOST_DOUBLINGS);
    }

    /** A replica that gave its vote waits for that election before it organises one. */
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
        // The leader may be a broker that this replica's log does not name yet.
        standing.leader()
                .filter(leader -> isNews && !standings.containsKey(leader) && !leader.equals(group.self()))
                .ifPresent(leader -> group.outbox().send(leader, group.standing(true)));
    }

    /** Does what is due. */
    void step() {
        long now = group.now();
        if (group.leader().isPresent()) {
            votesWithoutLeader = 0;
            searchingSince = OptionalLong.empty();
            quietUntil = now;
            askSoon();
        } else if (!group.election().isOrganising() && now - quietUntil >= 0) {
            unansweredChecks = 0;
            if (!organiseIfDue(now) && now - askAgainAt >= 0) {
                ask(now);
                organiseIfDue(now); // a single voter needs no answers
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

    private boolean organiseIfDue(long now) {
        boolean allAnswered = group.otherVoters().stream()
                .filter(group.network().reachable()::contains)
                .allMatch(standings::containsKey);
        if (attempts == 0 || (!allAnswered && now - askedAt < voteTimeout())) {
            return false;
        }
        standings.put(group.self(), group.standing(false));
        Optional<GuardedElection.Round> round =
                decide(group.self(), group.voters(), standings, now - openedAt >= NEW_GROUP_WAIT);
        round.ifPresent(group.election()::organise);
        return round.isPresent();
    }

    /** Polls the leader of an idle group. A leader whose replica has closed may have been unable to say so. */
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

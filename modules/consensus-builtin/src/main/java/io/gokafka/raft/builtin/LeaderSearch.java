package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.ElectionRound;
import io.gokafka.raft.rules.ElectionObstacle;
import io.gokafka.raft.rules.VoteRules;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Asks other brokers whether the group has a leader already, and reports a search that takes long. Confined to the group's thread. */
final class LeaderSearch {
    private static final Duration ASK_AROUND = Duration.ofSeconds(5);

    private final GroupContext context;
    private final RoleChanges roles;
    private final Alarm nextAskAround;
    /** The responses from the last failed round that this replica coordinated. */
    private Map<BrokerId, VoteRules.Answer> lastRound = Map.of();

    LeaderSearch(GroupContext context, RoleChanges roles) {
        this.context = context;
        this.roles = roles;
        this.nextAskAround = new Alarm(context);
    }

    /** Sends a leader query to a replica that may lead, unless this replica knows a reachable leader. */
    void askLeader(BrokerId leader) {
        if (roles.liveLeader().isEmpty() && !leader.equals(context.self())) {
            context.transport()
                    .send(
                            leader,
                            new RaftMessage.LeaderQuery(context.termState().term()));
        }
    }

    /**
     * After a long time without a leader, asks all reachable brokers, including those that the log does not list as voters. The group may
     * have moved to them while this replica was away, in which case they do not know about it.
     */
    void askAroundLater() {
        nextAskAround.set(ASK_AROUND, this::askAround);
    }

    private void askAround() {
        if (!roles.leads() && roles.liveLeader().isEmpty()) {
            context.transport().reachable().forEach(this::askLeader);
            askAroundLater();
            if (context.isVoter()) {
                context.options()
                        .health()
                        .electionFailed(
                                context.options().spec().id(),
                                ElectionObstacle.explain(context.logState().voters(), this::obstacleOf));
            }
        }
    }

    void roundFailed(ElectionRound round) {
        lastRound = round.answers();
    }

    private Optional<ElectionObstacle> obstacleOf(BrokerId voter) {
        VoteRules.Answer answer = lastRound.get(voter);
        if (!context.peers().reachableVoters().contains(voter)) {
            return Optional.of(ElectionObstacle.UNREACHABLE);
        }
        if (voter.equals(context.options().self())
                && context.termState().doubt().isOpen()) {
            return Optional.of(ElectionObstacle.BLANK); // it coordinates no round, so it has no response of its own
        }
        if (answer == null) {
            return Optional.of(ElectionObstacle.SILENT).filter(_ -> !lastRound.isEmpty());
        }
        return switch (answer.verdict()) {
            case LED -> Optional.of(ElectionObstacle.LED);
            case BLANK -> Optional.of(ElectionObstacle.BLANK);
            case GRANTED, STALE -> Optional.empty();
        };
    }

    void askEveryone() {
        context.peers().others().forEach(this::askLeader);
    }

    void cancel() {
        nextAskAround.cancel();
        lastRound = Map.of();
    }
}

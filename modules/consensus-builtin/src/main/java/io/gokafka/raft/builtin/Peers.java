package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.Quorum;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which replicas of the group are reachable. A restarted broker is a new incarnation: messages to the old incarnation are lost, and so is its
 * leadership. Confined to the group's thread.
 */
final class Peers {
    private final BrokerId self;
    private final GroupTransport transport;
    private final LogState logState;
    /** The non-voters in the view: learners that asked for the log, former voters, and a leader not yet known to be a voter. */
    private final Set<BrokerId> extras = new LinkedHashSet<>();

    /** The reachable replicas, each with a token that identifies the current run of its broker. */
    private Map<BrokerId, Object> incarnations = Map.of();

    private List<BrokerId> gone = List.of();

    /** The replica list last passed to the transport: the voters, followed by {@link #extras}. */
    private List<BrokerId> shown = List.of();

    private @Nullable BrokerId leader;

    /** The leader's incarnation when it was first followed; null without a leader, or until it appears in the view. */
    private @Nullable Object leaderIncarnation;

    Peers(BrokerId self, GroupTransport transport, LogState logState) {
        this.self = self;
        this.transport = transport;
        this.logState = logState;
    }

    /** Sets the reachable replicas. Returns the replicas that are new, or have a new incarnation. */
    List<BrokerId> update(Map<BrokerId, Object> now) {
        List<BrokerId> joined = onlyIn(now, incarnations);
        gone = onlyIn(incarnations, now);
        incarnations = now;
        if (leader != null && leaderIncarnation == null) {
            leaderIncarnation = now.get(leader); // the leader was followed before it was in the view
        }
        return joined;
    }

    /**
     * The other replicas whose incarnation is in {@code view} but not in {@code other}. Avoids streams, as every group runs this when a
     * broker dies.
     */
    private List<BrokerId> onlyIn(Map<BrokerId, Object> view, Map<BrokerId, Object> other) {
        List<BrokerId> only = new ArrayList<>();
        for (BrokerId replica : view.keySet()) {
            if (!replica.equals(self) && !Objects.equals(view.get(replica), other.get(replica))) {
                only.add(replica);
            }
        }
        return only;
    }

    /** The replicas that left or restarted in the last update. */
    List<BrokerId> gone() {
        return gone;
    }

    /** The other replicas that can be reached. */
    List<BrokerId> others() {
        List<BrokerId> others = new ArrayList<>(incarnations.keySet());
        others.remove(self);
        return others;
    }

    /** The reachable voters, in the order of preference. This replica always counts as reachable. */
    List<BrokerId> reachableVoters() {
        List<BrokerId> reachable = new ArrayList<>(); // no stream: each step of an election asks
        for (BrokerId voter : logState.voters()) {
            if (incarnations.containsKey(voter) || voter.equals(self)) {
                reachable.add(voter);
            }
        }
        return reachable;
    }

    boolean reachesMajority() {
        return Quorum.isMajority(logState.voters(), reachableVoters()::contains);
    }

    /** Sets the known leader; null for none. */
    void follow(@Nullable BrokerId newLeader) {
        leader = newLeader;
        leaderIncarnation = newLeader == null ? null : incarnations.get(newLeader);
        if (newLeader != null) {
            include(newLeader);
        }
        transport.leaderIs(Optional.ofNullable(newLeader));
    }

    /** Whether the known leader is still the incarnation that was elected. */
    boolean isLeaderReachable(BrokerId known) {
        Object elected = leaderIncarnation;
        return known.equals(self) || elected == null || elected.equals(incarnations.get(known));
    }

    /** Adds a non-voter to the group's view. */
    void include(BrokerId replica) {
        if (!logState.voters().contains(replica) && extras.add(replica)) {
            votersMayHaveChanged();
        }
    }

    /** Removes a non-voter from the group's view. */
    void exclude(BrokerId replica) {
        if (extras.remove(replica)) {
            show();
        }
    }

    /** Updates the view. Former voters stay in the view, because they have yet to learn of their removal. */
    void votersMayHaveChanged() {
        if (extras.isEmpty() && shown.equals(logState.voters())) {
            return; // as after nearly every append
        }
        extras.addAll(shown);
        show();
    }

    /** Passes the current voters and non-voters to the group's view. */
    private void show() {
        List<BrokerId> now = new ArrayList<>(logState.voters());
        extras.removeAll(now);
        now.addAll(extras);
        if (!now.equals(shown)) {
            shown = List.copyOf(now);
            transport.replicas(shown);
        }
    }
}

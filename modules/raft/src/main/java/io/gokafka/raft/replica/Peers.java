package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which replicas of the group can be reached. A broker that was started anew is another incarnation: what the former one was
 * sent is lost, and it does not lead any more. For the group's thread.
 */
final class Peers {
    private final BrokerId self;
    private final GroupTransport transport;
    private final LogState logState;
    /** Replicas beside the voters: learners that asked for the log, former voters, a leader that is not known as voter yet. */
    private final Set<BrokerId> extras = new LinkedHashSet<>();

    private Map<BrokerId, Object> incarnations = Map.of();
    private List<BrokerId> gone = List.of();
    private List<BrokerId> shown = List.of();
    private @Nullable BrokerId leader;
    private @Nullable Object leaderIncarnation;

    Peers(BrokerId self, GroupTransport transport, LogState logState) {
        this.self = self;
        this.transport = transport;
        this.logState = logState;
    }

    /** Replaces what is in reach; returns the replicas that were not there before, or as another incarnation. */
    List<BrokerId> update(Map<BrokerId, Object> now) {
        List<BrokerId> joined = onlyIn(now, incarnations);
        gone = onlyIn(incarnations, now);
        incarnations = now;
        if (leader != null && leaderIncarnation == null) {
            leaderIncarnation = now.get(leader); // it was followed before it was seen
        }
        return joined;
    }

    /** The other replicas whose incarnation is in one view and not in the other. No stream: all groups run this when a broker dies. */
    private List<BrokerId> onlyIn(Map<BrokerId, Object> view, Map<BrokerId, Object> other) {
        List<BrokerId> only = new ArrayList<>();
        for (BrokerId replica : view.keySet()) {
            if (!replica.equals(self) && !Objects.equals(view.get(replica), other.get(replica))) {
                only.add(replica);
            }
        }
        return only;
    }

    /** Who left, or came anew, with the last update. */
    List<BrokerId> gone() {
        return gone;
    }

    /** The other replicas that can be reached. */
    List<BrokerId> others() {
        List<BrokerId> others = new ArrayList<>(incarnations.keySet());
        others.remove(self);
        return others;
    }

    /** The voters that can be reached, in the order of preference; this replica, if it is one, can. */
    List<BrokerId> reachableVoters() {
        List<BrokerId> reachable = new ArrayList<>(); // no stream: each step of an election asks
        for (BrokerId voter : logState.voters()) {
            if (incarnations.containsKey(voter) || voter.equals(self)) {
                reachable.add(voter);
            }
        }
        return reachable;
    }

    /** Someone leads now, or no one. */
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

    /** A replica that is to be given the log. */
    void include(BrokerId replica) {
        if (!logState.voters().contains(replica) && extras.add(replica)) {
            votersMayHaveChanged();
        }
    }

    /** A replica that needs nothing any more. */
    void exclude(BrokerId replica) {
        if (extras.remove(replica)) {
            show();
        }
    }

    /** Former voters are still to be told that they are none. */
    void votersMayHaveChanged() {
        if (extras.isEmpty() && shown.equals(logState.voters())) {
            return; // as after nearly every append
        }
        extras.addAll(shown);
        show();
    }

    /** Shows the group's view the replicas as they are now. */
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

package io.gokafka.simulation.engine;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.builtin.RaftReplica;
import io.gokafka.raft.builtin.ViewDecision;
import io.gokafka.raft.builtin.ViewDecision.Member;
import io.gokafka.raft.rules.GroupView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells a replica which other replicas are reachable, and judges each view by the same functions as the adapter to JGroups. */
final class GroupViews {
    private final BrokerId self;
    private final Supplier<RaftReplica> replica;
    private List<BrokerId> replicas;
    private Map<BrokerId, Object> view = Map.of();
    private Optional<List<Member>> judged = Optional.empty();
    private Optional<Object> leader = Optional.empty();

    /** Without a view yet. */
    GroupViews(BrokerId self, List<BrokerId> replicas, Supplier<RaftReplica> replica) {
        this.self = self;
        this.replicas = replicas;
        this.replica = replica;
    }

    /** Takes the reachable brokers, this one included, each with a value that tells one start of the broker from the next. */
    void changed(Map<BrokerId, Object> incarnations) {
        view = incarnations;
        passUp();
    }

    /** See {@link io.gokafka.raft.builtin.GroupTransport#replicas}. */
    void replicas(List<BrokerId> now) {
        if (!now.equals(replicas)) {
            replicas = now;
            if (!view.isEmpty()) {
                passUp();
            }
        }
    }

    /** See {@link io.gokafka.raft.builtin.GroupTransport#leaderIs}. */
    void leaderIs(Optional<BrokerId> now) {
        leader = now.map(view::get);
    }

    private void passUp() {
        Map<BrokerId, Object> incarnations = new LinkedHashMap<>();
        List<Member> members = GroupView.members(replicas, self, view::containsKey).stream()
                .map(b -> new Member(b, Objects.requireNonNull(view.get(b))))
                .toList();
        members.forEach(m -> incarnations.put(m.broker(), m.incarnation()));
        replica.get().peersChanged(incarnations, () -> judge(members));
    }

    private void judge(List<Member> members) {
        RaftReplica judging = replica.get();
        ViewDecision.Observer observer = new ViewDecision.Observer(
                Objects.requireNonNull(view.get(self)), judging.voters(), judging.leads(), leader);
        Optional<List<Member>> before = judged;
        judged = Optional.of(members);
        switch (ViewDecision.of(before, members, observer)) {
            case ELECT -> judging.startElection();
            case MAJORITY_LOST -> judging.majorityLost();
            case NOTHING -> {}
        }
    }
}

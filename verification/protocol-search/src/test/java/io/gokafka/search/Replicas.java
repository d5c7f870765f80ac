package io.gokafka.search;

import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.search.ReplicaState.Reaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds out how the real engine reacts to an input, once for each state of a replica. A replica cannot be copied, so a new replica repeats the
 * inputs that led to the state.
 */
final class Replicas {
    /** A discarded replica never returns its bytes to the budget, and a budget is slow to make. */
    private static final int REPLICAS_PER_BUDGET = 1_000;

    private final Scenario scenario;
    private final Map<Long, ReplicaState> states = new HashMap<>();
    private final Map<Packet, Packet> packets = new HashMap<>();
    private final Map<Status, Status> statuses = new HashMap<>();
    private CatchUpBudget catchUp = new CatchUpBudget(Integer.MAX_VALUE);
    private int opened;

    Replicas(Scenario scenario) {
        this.scenario = scenario;
    }

    int stateCount() {
        return states.size();
    }

    ReplicaState start(int number, Disk disk) {
        return stateOf(open(number, disk), number, disk, List.of());
    }

    Reaction receive(ReplicaState state, Packet packet) {
        Reaction known = state.toPackets.get(packet);
        if (known == null) {
            known = run(state, packet.input());
            state.toPackets.put(packet, known);
        }
        return known;
    }

    Reaction react(ReplicaState state, Input input) {
        return state.reactions.computeIfAbsent(
                input, _ -> input instanceof Input.Restart how ? restart(state, how) : run(state, input));
    }

    private Reaction restart(ReplicaState state, Input.Restart how) {
        Disk disk = how == Input.Restart.CRASH ? state.afterCrash() : Disk.empty(scenario.lostDiskLooksNew());
        List<Packet> news = IntStream.range(0, scenario.replicas())
                .filter(peer -> peer != state.number && how != Input.Restart.LOSE_LOG)
                .mapToObj(peer -> Packet.of(peer, new Input.PeerRestarted(state.number)))
                .toList();
        return new Reaction(start(state.number, disk), shared(news));
    }

    private Reaction run(ReplicaState state, Input input) {
        List<Input> inputs = Lists.plus(state.inputs, input);
        DrivenReplica replica = open(state.number, state.start);
        inputs.forEach(replica::take);
        return new Reaction(stateOf(replica, state.number, state.start, inputs), shared(replica.packets()));
    }

    private DrivenReplica open(int number, Disk disk) {
        if (++opened % REPLICAS_PER_BUDGET == 0) {
            catchUp = new CatchUpBudget(Integer.MAX_VALUE);
        }
        return scenario.engine().open(number, scenario, disk, catchUp);
    }

    private ReplicaState stateOf(DrivenReplica replica, int number, Disk start, List<Input> inputs) {
        Status status = statuses.computeIfAbsent(replica.status(), first -> first);
        return states.computeIfAbsent(
                Fingerprint.of(replica.fingerprint(), status, start.mayBeNew()),
                hash -> new ReplicaState(number, hash, status, replica.awaitsVotes(), start, inputs));
    }

    private List<Packet> shared(List<Packet> sent) {
        return sent.stream()
                .map(packet -> packets.computeIfAbsent(packet, first -> first))
                .toList();
    }
}

package io.gokafka.search;

import io.gokafka.search.ReplicaState.Reaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The surroundings of the replicas: which steps are possible in a state, and what each step does. This class has no rule of Raft. */
final class Model {
    private final Scenario scenario;
    private final Replicas replicas;

    Model(Scenario scenario, Replicas replicas) {
        this.scenario = scenario;
        this.replicas = replicas;
    }

    GroupState newGroup() {
        List<ReplicaState> blank = IntStream.range(0, scenario.replicas())
                .mapToObj(number -> replicas.start(number, Disk.empty(true)))
                .toList();
        return new GroupState(blank, Network.EMPTY, History.EMPTY, scenario.budget());
    }

    /** Events wait for an empty queue. An event falls into the middle of other work when that work's messages are lost or delayed. */
    List<Step> steps(GroupState state) {
        List<Step> steps = new ArrayList<>();
        Network network = state.network();
        if (!network.queue().isEmpty()) {
            addFates(state, network.queue().getFirst(), steps);
        } else {
            steps.addAll(voteTimeouts(state));
            // An election stays open during other events only while a delayed packet could decide the election.
            if (steps.isEmpty() || !network.delayed().isEmpty()) {
                for (int replica = 0; replica < scenario.replicas(); replica++) {
                    addFaults(state, replica, steps);
                    addLeadersWork(state, replica, steps);
                }
            }
        }
        network.delayed().forEach(packet -> steps.add(new Step.Late(packet)));
        return steps;
    }

    private static List<Step> voteTimeouts(GroupState state) {
        List<Step> steps = new ArrayList<>();
        for (ReplicaState replica : state.replicas()) {
            if (replica.awaitsVotes) {
                steps.add(new Step.Local(replica.number, Input.Plain.VOTE_TIMEOUT, null));
            }
        }
        return steps;
    }

    private static void addFates(GroupState state, Packet packet, List<Step> steps) {
        steps.add(new Step.Next(packet, null));
        // A pre-vote stores nothing, so a lost request stands for a lost answer.
        boolean isPreVoteAnswer = packet.kind() == Payload.Kind.PRE_VOTE;
        if (state.allows(Event.LOSS) && !packet.isRestart() && !isPreVoteAnswer) {
            steps.add(new Step.Next(packet, Event.LOSS));
        }
        if (state.allows(Event.DELAY)) {
            steps.add(new Step.Next(packet, Event.DELAY));
        }
        if (state.allows(Event.REPEAT) && !packet.isRestart()) {
            steps.add(new Step.Next(packet, Event.REPEAT));
        }
        if (state.allows(Event.REFUSAL) && packet.kind().asksForVote()) {
            steps.add(new Step.Next(packet, Event.REFUSAL));
        }
    }

    private void addFaults(GroupState state, int replica, List<Step> steps) {
        BiConsumer<Event, Input> offer = offers(state, replica, steps);
        offer.accept(Event.ELECTION, Input.Plain.ORGANIZE);
        offer.accept(Event.CRASH, Input.Restart.CRASH);
        if (state.history().ledTerms() != 0) { // see docs/development/protocol.md#limits
            offer.accept(Event.LOST_DISK, Input.Restart.LOSE_DISK);
            offer.accept(Event.LOST_LOG, Input.Restart.LOSE_LOG);
        }
        if (state.status(replica).isStalled()) {
            steps.add(new Step.Local(replica, Input.Plain.RESUME, null));
        } else {
            offer.accept(Event.STALL, Input.Plain.STALL);
        }
        forPeers(replica, peer -> offer.accept(Event.VIEW, new Input.ToggleView(peer)));
    }

    private void addLeadersWork(GroupState state, int replica, List<Step> steps) {
        if (!state.status(replica).leads()) {
            return;
        }
        BiConsumer<Event, Input> offer = offers(state, replica, steps);
        offer.accept(Event.RECORD, Input.Plain.RECORD);
        offer.accept(Event.RETRY, Input.Plain.RETRY);
        offer.accept(Event.READ, new Input.Read(state.history().committed().size()));
        scenario.targets().forEach(voters -> offer.accept(Event.CHANGE, new Input.Change(voters)));
        forPeers(replica, peer -> offer.accept(Event.HANDOVER, new Input.HandOver(peer)));
    }

    private static BiConsumer<Event, Input> offers(GroupState state, int replica, List<Step> steps) {
        return (event, input) -> {
            if (state.allows(event)) {
                steps.add(new Step.Local(replica, input, event));
            }
        };
    }

    private void forPeers(int replica, IntConsumer action) {
        for (int peer = 0; peer < scenario.replicas(); peer++) {
            if (peer != replica) {
                action.accept(peer);
            }
        }
    }

    /** The state after a step, with the given budget. */
    GroupState after(GroupState state, Step step, long budget) {
        ReplicaState replica = state.replicas().get(step.replica());
        Network network = networkAfter(state.network(), step);
        if (step.cost() == Event.LOSS || step.cost() == Event.DELAY) {
            return new GroupState(state.replicas(), network, state.history(), budget);
        }
        Reaction reaction = reaction(replica, step);
        return new GroupState(
                Lists.with(state.replicas(), replica.number, reaction.next()),
                network.after(replica.number, step.input()).sending(reaction.sent()),
                state.history().after(replica.status, reaction.next().status),
                budget);
    }

    private static Network networkAfter(Network network, Step step) {
        if (step instanceof Step.Next next) {
            boolean comesLater = next.cost() == Event.DELAY || next.cost() == Event.REPEAT;
            return comesLater ? network.withoutFirst().delaying(next.packet()) : network.withoutFirst();
        }
        return step instanceof Step.Late late ? network.withoutDelayed(late.packet()) : network;
    }

    private Reaction reaction(ReplicaState replica, Step step) {
        if (step.cost() == Event.REFUSAL && step.input() instanceof Input.Receive asked) {
            return replicas.react(replica, new Input.Receive(asked.from(), asked.message(), false));
        }
        return step instanceof Step.OfPacket arrival
                ? replicas.receive(replica, arrival.packet())
                : replicas.react(replica, step.input());
    }
}

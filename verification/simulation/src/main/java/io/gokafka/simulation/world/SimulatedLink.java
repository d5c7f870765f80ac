package io.gokafka.simulation.world;

import io.gokafka.api.BrokerId;
import io.gokafka.simulation.engine.SimulatedReplica;
import io.gokafka.simulation.engine.SimulatedReplica.Packet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Joins a replica to the simulated network. As in JGroups, messages go to and come from the life of a broker that the view shows. */
final class SimulatedLink implements SimulatedReplica.Wire {
    private final World world;
    private final SimulatedBroker broker;
    private final Life life;
    private @Nullable SimulatedReplica replica;
    private Map<BrokerId, Life> view = Map.of();

    SimulatedLink(World world, SimulatedBroker broker, Life life) {
        this.world = world;
        this.broker = broker;
        this.life = life;
    }

    SimulatedReplica open(SimulatedReplica opened) {
        replica = opened;
        return opened;
    }

    SimulatedReplica replica() {
        return Objects.requireNonNull(replica);
    }

    Map<BrokerId, Life> view() {
        return view;
    }

    Set<BrokerId> reachable() {
        return view.keySet();
    }

    @Override
    public void send(BrokerId to, Packet packet) {
        Life target = view.get(to);
        if (target == null || life.isDead()) {
            return;
        }
        transmit(to, target, packet);
        if (world.network().repeats()) {
            transmit(to, target, packet);
        }
    }

    private void transmit(BrokerId to, Life target, Packet packet) {
        OptionalLong arrival =
                world.network().arrival(broker.number(), world.broker(to).number());
        if (arrival.isPresent()) {
            Runnable arrive = () -> target.link().arrived(life, broker.id(), packet);
            world.scheduler()
                    .at(
                            arrival.getAsLong(),
                            "message",
                            new Message(broker.id(), to, packet),
                            () -> target.process().run(arrive));
        }
    }

    private record Message(BrokerId from, BrokerId to, Packet packet) {
        @Override
        public String toString() {
            return from + " > " + to + " " + packet;
        }
    }

    @SuppressWarnings("ReferenceEquality") // the very life that the view shows
    private void arrived(Life from, BrokerId sender, Packet packet) {
        if (view.get(sender) == from) {
            replica().received(sender, packet);
        }
    }

    /** This broker's view has changed. */
    void viewChanged(Map<BrokerId, Life> newView) {
        view = newView;
        Map<BrokerId, Long> starts = new LinkedHashMap<>();
        newView.forEach((id, other) -> starts.put(id, other.number()));
        replica().viewChanged(starts);
    }
}

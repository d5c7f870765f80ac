package io.gokafka.simulation.world;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.GroupTransport;
import io.gokafka.raft.replica.RaftReplica;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Joins a replica to the simulated network as the adapter joins it to JGroups: messages go to and come from the life of a broker that
 * the view shows, and views are judged by the same functions.
 */
final class SimulatedLink implements GroupTransport {
    private final World world;
    private final SimulatedBroker broker;
    private final Life life;
    private @Nullable RaftReplica replica;
    private final GroupViews views;
    private Map<BrokerId, Life> view = Map.of();

    SimulatedLink(World world, SimulatedBroker broker, Life life) {
        this.world = world;
        this.broker = broker;
        this.life = life;
        this.views = new GroupViews(broker.id(), world.firstVoters(), this::replica);
    }

    RaftReplica open(RaftReplica opened) {
        replica = opened;
        return opened;
    }

    RaftReplica replica() {
        return Objects.requireNonNull(replica);
    }

    Map<BrokerId, Life> view() {
        return view;
    }

    @Override
    public Set<BrokerId> reachable() {
        return view.keySet();
    }

    @Override
    public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
        Life target = view.get(to);
        if (target == null || life.isDead()) {
            return;
        }
        byte[] copy = new byte[length];
        System.arraycopy(payload, offset, copy, 0, length);
        transmit(to, target, message, copy);
        if (world.network().repeats()) {
            transmit(to, target, message, copy.clone());
        }
    }

    private void transmit(BrokerId to, Life target, RaftMessage message, byte[] payload) {
        OptionalLong arrival =
                world.network().arrival(broker.number(), world.broker(to).number());
        if (arrival.isPresent()) {
            Object who = new Message(broker.id(), to, message);
            world.scheduler()
                    .at(
                            arrival.getAsLong(),
                            "message",
                            who,
                            () -> target.process()
                                    .run(() -> target.link().arrived(life, broker.id(), message, payload)));
        }
    }

    private record Message(BrokerId from, BrokerId to, RaftMessage message) {
        @Override
        public String toString() {
            return from + " > " + to + " " + message;
        }
    }

    @SuppressWarnings("ReferenceEquality") // the very life that the view shows
    private void arrived(Life from, BrokerId sender, RaftMessage message, byte[] payload) {
        if (view.get(sender) == from) {
            replica().received(sender, message, ByteBuffer.wrap(payload));
        }
    }

    /** The brokers' common view has changed, here. */
    void viewChanged(Map<BrokerId, Life> newView) {
        view = newView;
        Map<BrokerId, Object> incarnations = new LinkedHashMap<>();
        newView.forEach((id, other) -> incarnations.put(id, other.incarnation()));
        views.changed(incarnations);
    }

    @Override
    public void replicas(List<BrokerId> now) {
        views.replicas(now);
    }

    @Override
    public void leaderIs(Optional<BrokerId> now) {
        views.leaderIs(now);
    }
}

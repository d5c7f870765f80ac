package io.gokafka.simulation.engine;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.builtin.GroupTransport;
import io.gokafka.raft.builtin.RaftReplica;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.ReplicaOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A replica of the built-in engine. */
final class OfBuiltin implements SimulatedReplica, GroupTransport {
    private record Message(RaftMessage header, ByteBuffer payload) implements Packet {
        @Override
        public String toString() {
            return header.toString();
        }
    }

    private final Wire wire;
    private final GroupViews views;
    private final RaftReplica replica;
    private Map<BrokerId, Long> view = Map.of();

    OfBuiltin(ReplicaOptions options, Wire wire, Runnable onEnd) {
        this.wire = wire;
        views = new GroupViews(options.self(), options.spec().initialVoters(), this::group);
        replica = new RaftReplica(options, this, onEnd);
    }

    @Override
    public RaftReplica group() {
        return replica;
    }

    @Override
    public long term() {
        return replica.term();
    }

    @Override
    public void viewChanged(Map<BrokerId, Long> starts) {
        view = starts;
        views.changed(Map.copyOf(starts));
    }

    @Override
    public void received(BrokerId from, Packet packet) {
        Message message = (Message) packet;
        replica.received(
                from,
                message.header(),
                ByteBuffer.wrap(message.payload().array().clone()));
    }

    @Override
    public void housekeep(boolean checkLeader, Duration leaderSilence) {
        replica.housekeep(checkLeader, leaderSilence);
    }

    @Override
    public void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length) {
        if (view.containsKey(to)) {
            wire.send(to, new Message(message, ByteBuffer.wrap(Arrays.copyOfRange(payload, offset, offset + length))));
        }
    }

    @Override
    public Set<BrokerId> reachable() {
        return view.keySet();
    }

    @Override
    public void replicas(List<BrokerId> replicas) {
        views.replicas(replicas);
    }

    @Override
    public void leaderIs(Optional<BrokerId> leader) {
        views.leaderIs(leader);
    }
}

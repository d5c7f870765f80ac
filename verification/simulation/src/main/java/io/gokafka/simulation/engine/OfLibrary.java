package io.gokafka.simulation.engine;

import io.gokafka.api.BrokerId;
import io.gokafka.consensus.jgroups.LibraryMessages;
import io.gokafka.consensus.jgroups.LibraryReplica;
import io.gokafka.consensus.jgroups.Network;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.replica.ReplicaOptions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.util.ByteArray;
import org.jgroups.util.Util;

/** A replica of JGroups-raft with its guards. Each message passes through JGroups' serialisation. */
final class OfLibrary implements SimulatedReplica, Network {
    private record Serialised(ByteArray bytes) implements Packet {
        static Serialised of(Message message) {
            try {
                return new Serialised(Util.messageToBuffer(message));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        Message read() {
            try {
                return Util.messageFromBuffer(bytes.getArray(), bytes.getOffset(), bytes.getLength());
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public String toString() {
            return LibraryMessages.describe(read());
        }
    }

    private final Wire wire;
    private final LibraryReplica replica;
    private Map<BrokerId, Address> view = Map.of();

    OfLibrary(ReplicaOptions options, Wire wire, Runnable onEnd) {
        LibraryMessages.register();
        this.wire = wire;
        replica = new LibraryReplica(options, this, onEnd);
        replica.start();
    }

    @Override
    public LibraryReplica group() {
        return replica;
    }

    @Override
    public long term() {
        return replica.status().role().term();
    }

    @Override
    public void viewChanged(Map<BrokerId, Long> starts) {
        Map<BrokerId, Address> addresses = new LinkedHashMap<>();
        starts.forEach((broker, start) -> addresses.put(broker, RaftIds.addressOf(broker, start)));
        view = addresses;
        replica.viewChanged();
    }

    @Override
    public void received(BrokerId from, Packet packet) {
        replica.received(from, ((Serialised) packet).read().setSrc(view.get(from)));
    }

    @Override
    public void housekeep(boolean checkLeader, Duration leaderSilence) {
        replica.housekeep(checkLeader);
    }

    @Override
    public Set<BrokerId> reachable() {
        return view.keySet();
    }

    @Override
    public Optional<Address> addressOf(BrokerId broker) {
        return Optional.ofNullable(view.get(broker));
    }

    @Override
    public void send(Message message) {
        BrokerId to = RaftIds.brokerOf(message.getDest()).orElseThrow();
        if (message.getDest().equals(view.get(to))) {
            wire.send(to, Serialised.of(message));
        }
    }
}

package io.gokafka.simulation.engine;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.simulation.Engine;
import java.time.Duration;
import java.util.Map;

/** A real replica of either engine. It has no view until the first call of {@link #viewChanged}. */
public interface SimulatedReplica {
    /** A message on its way. It never changes, so it may arrive twice, and its text is for traces. */
    interface Packet {}

    /** The replica's end of the network. */
    interface Wire {
        /** Sends a packet to a broker of the replica's view. */
        void send(BrokerId to, Packet packet);
    }

    /** Opens a replica, which runs {@code onEnd} when it has closed or failed. */
    static SimulatedReplica open(Engine engine, ReplicaOptions options, Wire wire, Runnable onEnd) {
        return switch (engine) {
            case JGROUPS_RAFT -> new OfLibrary(options, wire, onEnd);
            case BUILTIN -> new OfBuiltin(options, wire, onEnd);
        };
    }

    /** What the broker uses. */
    ReplicaGroup group();

    /** The term in which the replica learns of commits. For a listener's thread. */
    long term();

    /** Takes the reachable brokers, this one included, each with the number of its start. */
    void viewChanged(Map<BrokerId, Long> starts);

    /** Takes a packet from the start of a broker that the view shows. */
    void received(BrokerId from, Packet packet);

    /** The plugin's periodic upkeep. */
    void housekeep(boolean checkLeader, Duration leaderSilence);
}

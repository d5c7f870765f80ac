package io.gokafka.search;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** One state of one replica, with a way to reach the state. Many states of the group share this object. */
final class ReplicaState {
    /** What an input leads to. */
    record Reaction(ReplicaState next, List<Packet> sent) {}

    final int number;
    final long hash;
    final Status status;
    final boolean awaitsVotes;
    final Disk start;
    final List<Input> inputs;
    final Map<Input, Reaction> reactions = new HashMap<>(4);
    /** Apart from the other reactions, because hashing a message for each step is slow. */
    final IdentityHashMap<Packet, Reaction> toPackets = new IdentityHashMap<>(2);

    ReplicaState(int number, long hash, Status status, boolean awaitsVotes, Disk start, List<Input> inputs) {
        this.number = number;
        this.hash = hash;
        this.status = status;
        this.awaitsVotes = awaitsVotes;
        this.start = start;
        this.inputs = inputs;
    }

    Disk afterCrash() {
        return new Disk(status.vote(), status.log().subList(0, status.durable()), start.mayBeNew());
    }
}

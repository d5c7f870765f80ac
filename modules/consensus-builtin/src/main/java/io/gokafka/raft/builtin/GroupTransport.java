package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import java.nio.ByteBuffer;

/** Sends messages to the other replicas of a group. Messages may be lost, but are never reordered. */
public interface GroupTransport {
    /** Sends a message with a payload, which is not copied and must not be changed any more. */
    void send(BrokerId to, RaftMessage message, byte[] payload, int offset, int length);

    /** Sends a message whose payload is a chunk's batches. By default the batches are copied into one array. */
    default void send(BrokerId to, RaftMessage message, EntryChunk entries) {
        ByteBuffer all = ByteBuffer.allocate(entries.length());
        entries.parts().forEach(part -> all.put(part.duplicate()));
        send(to, message, all.array(), 0, entries.length());
    }

    /** Sends a message without a payload. */
    default void send(BrokerId to, RaftMessage message) {
        send(to, message, new byte[0], 0, 0);
    }

    /** All brokers that can be reached, whether they have a replica of the group or not. */
    java.util.Collection<BrokerId> reachable();

    /** Sets the replicas that the group's view shows: the voters, and other replicas such as learners. */
    void replicas(java.util.List<BrokerId> replicas);

    /** Sets the known leader, for the decision whether a view change calls for an election. */
    void leaderIs(java.util.Optional<BrokerId> leader);
}

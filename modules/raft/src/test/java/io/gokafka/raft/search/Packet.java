package io.gokafka.raft.search;

import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.rules.VoteRules;

/** A message on its way, or the news of a restart. {@link Replicas} makes one object of equal packets. */
record Packet(int to, Input.FromPeer input, long hash) {
    static Packet of(int to, Input.FromPeer input) {
        return new Packet(to, input, Fingerprint.of(to, input));
    }

    int from() {
        return input.from();
    }

    boolean isRestart() {
        return input instanceof Input.PeerRestarted;
    }

    boolean carries(Class<? extends RaftMessage> type) {
        return input instanceof Input.Receive receive && type.isInstance(receive.message());
    }

    boolean isOfPreVote() {
        return input instanceof Input.Receive receive
                && switch (receive.message()) {
                    case RaftMessage.VoteRequest request -> request.kind() == VoteRules.Kind.PRE_VOTE;
                    case RaftMessage.VoteResponse response -> response.kind() == VoteRules.Kind.PRE_VOTE;
                    default -> false;
                };
    }

    boolean isBetween(int one, int other) {
        return (from() == one && to == other) || (from() == other && to == one);
    }
}

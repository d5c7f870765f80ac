package io.gokafka.raft.replica;

/** A Raft invariant is violated. Going on might lose data, so the replica stops. */
final class InvariantBroken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvariantBroken(String message) {
        super(message);
    }
}

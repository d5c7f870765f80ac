package io.gokafka.raft.replica;

/** A Raft invariant was violated. Continuing could lose data, so the replica stops. */
public final class InvariantBroken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvariantBroken(String message) {
        super(message);
    }
}

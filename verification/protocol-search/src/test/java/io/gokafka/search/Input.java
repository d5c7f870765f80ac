package io.gokafka.search;

/** Something that happens to one replica. A replica's state depends only on its disk at the start, and on its inputs since. */
sealed interface Input {
    /** An input that the network brings. */
    sealed interface FromPeer extends Input {
        int from();
    }

    /** A message arrives. With {@code losesLeader}, the replica first gives up a leader other than the sender. */
    record Receive(int from, Payload message, boolean losesLeader) implements FromPeer {}

    /** The view shows a new start of a peer. */
    record PeerRestarted(int from) implements FromPeer {}

    record ToggleView(int peer) implements Input {}

    record Change(String voters) implements Input {}

    record HandOver(int successor) implements Input {}

    /** A read begins when the group has committed so many entries. */
    record Read(int committed) implements Input {}

    /** The inputs without a value. */
    enum Plain implements Input {
        ORGANIZE,
        VOTE_TIMEOUT,
        RECORD,
        RETRY,
        STALL,
        RESUME
    }

    /** The inputs that replace the replica by a new one. */
    enum Restart implements Input {
        CRASH,
        LOSE_DISK,
        LOSE_LOG
    }
}

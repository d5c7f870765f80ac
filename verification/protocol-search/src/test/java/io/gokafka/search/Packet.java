package io.gokafka.search;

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

    /** {@code OTHER} for the news of a restart. */
    Payload.Kind kind() {
        return input instanceof Input.Receive receive ? receive.message().kind() : Payload.Kind.OTHER;
    }

    boolean isBetween(int one, int other) {
        return (from() == one && to == other) || (from() == other && to == one);
    }
}

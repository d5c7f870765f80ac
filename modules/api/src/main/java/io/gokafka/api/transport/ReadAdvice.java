package io.gokafka.api.transport;

import io.gokafka.api.BrokerInfo;

/** Which replica of a partition should serve a reader that has named its rack (KIP-392). */
public sealed interface ReadAdvice {
    /** The leader, as for any reader. */
    record Leader() implements ReadAdvice {}

    /** This broker. It follows the leader, is in sync, and stands in the reader's rack. */
    record Here() implements ReadAdvice {}

    /** Another broker. This one leads, and that one is in sync and stands in the reader's rack. */
    record Follower(BrokerInfo broker) implements ReadAdvice {}

    /** Not this broker. It does not lead, and is behind or in another rack: the reader goes back to the leader. */
    record NotHere() implements ReadAdvice {}
}

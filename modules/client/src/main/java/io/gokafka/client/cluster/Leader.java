package io.gokafka.client.cluster;

import io.gokafka.api.HostPort;

/**
 * A partition's leader.
 *
 * @param address the leader's address
 * @param term its term or, if it is known only from a hint, its predecessor's
 * @param hinted whether another broker named it in a failure, which is more recent than metadata with the same term
 */
public record Leader(HostPort address, long term, boolean hinted) {
    /** Whether this is a different broker, or the same one after a new election. */
    public boolean differsFrom(Leader other) {
        return !address.equals(other.address) || term > other.term;
    }

    Leader doubted() {
        return new Leader(address, term, false);
    }
}

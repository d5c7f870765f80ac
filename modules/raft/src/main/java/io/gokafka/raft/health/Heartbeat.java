package io.gokafka.raft.health;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import java.util.Map;
import java.util.Set;

/**
 * The message that a broker sends each peer several times per second.
 *
 * @param hearsYou whether the sender is receiving the recipient's messages
 */
public record Heartbeat(Kind kind, boolean hearsYou, Report report) {
    /** The ordinals are part of the wire format. */
    public enum Kind {
        /** Sent while the link is up. */
        PLAIN,
        /** Sent while the link is down. It is padded beyond one packet, so that a link that drops only large packets stays down. */
        PROBE,
        /** The connection broke, and the sender wants an immediate response. */
        QUESTION,
        /** The sender is shutting down cleanly. */
        GOODBYE
    }

    /**
     * The sender's first-hand observations.
     *
     * @param reaches the brokers with a working link to the sender, the sender included
     * @param syncMillis the sender's sustained fsync latency over the last few seconds; 0 for a fast disk
     * @param isStopping whether the sender is handing over its leaderships before a shutdown
     * @param complaints the brokers that the sender considers unhealthy
     * @param thawed the peers that recently resumed after a long silence
     */
    public record Report(
            Set<BrokerId> reaches,
            int syncMillis,
            boolean isStopping,
            Map<BrokerId, Complaint> complaints,
            Set<BrokerId> thawed) {
        static Report reaching(Set<BrokerId> brokers) {
            return new Report(brokers, 0, false, Map.of(), Set.of());
        }
    }

    /**
     * One broker's claim that a broker is unhealthy.
     *
     * @param isOngoing false once the fault has ended and only the hold time remains
     */
    public record Complaint(Suspicion reason, boolean isOngoing) {}
}

package io.gokafka.raft.health;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import java.util.Map;
import java.util.Set;

/**
 * What a broker tells a peer several times a second.
 *
 * @param hearsYou whether the receiver's messages arrive at the sender
 */
public record Heartbeat(Kind kind, boolean hearsYou, Report report) {
    /** The order is part of the format. */
    public enum Kind {
        /** For a link that works. */
        PLAIN,
        /** For a link that is down. A probe is larger than a packet, so a link that loses only large packets stays down. */
        PROBE,
        /** The connection broke, and the sender wants an answer at once. */
        QUESTION,
        /** The sender stops in good order. */
        GOODBYE
    }

    /**
     * What the sender has seen itself.
     *
     * @param reaches the brokers with a working link to the sender, the sender included
     * @param syncMillis how long the sender's syncs have taken for some seconds; 0 for a quick disk
     * @param isStopping whether the sender is handing its leadership over for a stop
     * @param complaints the brokers that are suspect in the sender's opinion
     * @param thawed the peers that the sender has lately heard again after a long silence. Earlier versions report none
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
     * One broker's opinion that a broker is suspect.
     *
     * @param isOngoing false when the fault is over, and the broker only has to stay well for a while
     */
    public record Complaint(Suspicion reason, boolean isOngoing) {}
}

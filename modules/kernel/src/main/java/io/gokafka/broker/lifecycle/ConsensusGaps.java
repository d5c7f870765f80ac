package io.gokafka.broker.lifecycle;

import io.gokafka.api.consensus.ConsensusAbility;
import java.lang.System.Logger.Level;
import java.util.Set;

/** Tells the operator which features the consensus plugin lacks. */
final class ConsensusGaps {
    private static final System.Logger LOG = System.getLogger(ConsensusGaps.class.getName());

    private ConsensusGaps() {}

    static void warn(String plugin, Set<ConsensusAbility> lacked) {
        lacked.stream()
                .sorted()
                .forEach(ability -> LOG.log(
                        Level.WARNING,
                        "consensus=" + plugin + " lacks " + String.join(" and ", ability.methods()) + ": "
                                + effect(ability)));
    }

    private static String effect(ConsensusAbility lacked) {
        return switch (lacked) {
            case SECURITY -> "replication has no TLS, and security=required is refused";
            case AWAIT_PEER -> "a broker with an empty disk may bootstrap a second cluster, so always set join-addr";
            case LEAD_ALONE -> "'topics recover', 'storage recover' and unclean elections are refused";
            case FENCE -> "a replaced disk is not kept out of replication, so never start a broker on such a disk";
            case ISOLATE -> "a broker with a stalled disk keeps its leaderships, so stop such a broker";
            case HEALTH -> "leaders may stay on a broker with a slow disk or a broken link";
            case THROTTLE -> "throttles are refused, and reassignments run at full speed";
            case ANNOUNCE_STOP -> "leadership may return to a broker that is stopping";
            case PROPOSE_AT ->
                "restores, links and standbys are refused. Restore this cluster's backups into a cluster with another consensus";
            case PROPOSE_IF_LED_SINCE -> "producers may have to retry during a reassignment";
            case LEAD_ALONE_WITHOUT_LOSS -> "'topics recover' cannot prove that no record is lost";
            case HAS_CAUGHT_UP -> "/health/in-sync may answer 200 before the replicas have caught up";
        };
    }
}

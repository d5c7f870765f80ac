package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.simulation.world.Scheduler;
import java.util.LinkedHashMap;
import java.util.Map;

/** Decides which brokers see each other. Each broker notices a change late, and at a time of its own. */
final class FailureDetector {
    private static final long USUAL_NANOS = 120_000_000;
    private static final long LONGEST_NANOS = 2_500_000_000L;

    private final Cluster cluster;

    FailureDetector(Cluster cluster) {
        this.cluster = cluster;
    }

    /** A connection was opened or closed, which the brokers mostly notice soon. */
    void changed() {
        noticeLate(8);
    }

    /** A broker has fallen silent, which the others notice by a time-out. */
    void silenceBegins() {
        noticeLate(1);
    }

    private void noticeLate(int oneIn) {
        Scheduler chance = cluster.chance();
        for (BrokerProcess broker : cluster.running()) {
            long delay = chance.between(1_000_000, chance.below(oneIn) == 0 ? LONGEST_NANOS : USUAL_NANOS);
            broker.process().at(chance.now() + delay, () -> broker.consensus.ifPresent(own -> look(broker, own)));
        }
    }

    private void look(BrokerProcess broker, SimulatedConsensus own) {
        Map<BrokerId, SimulatedConsensus> seen = new LinkedHashMap<>();
        for (BrokerProcess other : cluster.running()) {
            other.consensus
                    .filter(theirs -> own.knows(theirs) || theirs.knows(own) || own.equals(theirs))
                    .filter(own::admits)
                    .filter(_ -> !other.process().isPaused())
                    .filter(_ -> cluster.network()
                            .connects(other.machine().node(), broker.machine().node()))
                    .ifPresent(theirs -> seen.put(other.machine().id(), theirs));
        }
        own.see(seen);
    }
}

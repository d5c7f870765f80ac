package io.gokafka.consensus.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.tck.consensus.ConsensusContract;
import io.gokafka.tck.consensus.TestBroker;
import io.gokafka.tck.consensus.TestCluster;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The contract for the built-in engine, which must have every ability. Otherwise rules would pass by a refusal, or be skipped. */
abstract class ShippedContract extends ConsensusContract {
    @Override
    public Map<String, String> quickRebalance() {
        return Map.of("consensus.rebalance-delay", "200ms");
    }

    @Test
    void pluginHasEveryAbility() {
        assertEquals(Set.of(), lackedIn(world()));
    }

    static Set<ConsensusAbility> lackedIn(TestCluster world) {
        world.start(1);
        TestBroker broker = world.broker(TestCluster.id(1));
        Set<ConsensusAbility> lacked = new HashSet<>(ConsensusAbility.lackedBy(world.provider()));
        lacked.addAll(ConsensusAbility.lackedBy(broker.consensus()));
        lacked.addAll(ConsensusAbility.lackedBy(
                broker.open(TestCluster.GROUP, TestCluster.ids(1)).group()));
        return lacked;
    }
}

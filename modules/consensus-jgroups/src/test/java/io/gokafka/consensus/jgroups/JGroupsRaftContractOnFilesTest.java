package io.gokafka.consensus.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.storage.file.FileStorageProvider;
import io.gokafka.tck.consensus.ConsensusContract;
import io.gokafka.tck.consensus.TestBroker;
import io.gokafka.tck.consensus.TestCluster;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole consensus contract, on the file storage. */
@Tag("ci")
class JGroupsRaftContractOnFilesTest extends ConsensusContract {
    @Override
    protected ConsensusProvider consensus() {
        return new JGroupsRaftProvider();
    }

    @Override
    protected StorageProvider storage() {
        return new FileStorageProvider();
    }

    @Override
    public Map<String, String> quickRebalance() {
        return Map.of("consensus.rebalance-delay", "200ms");
    }

    /** The contract would otherwise accept a refusal, or skip the rule. */
    @Test
    void pluginHasEveryAbility() {
        world().start(1);
        TestBroker broker = world().broker(TestCluster.id(1));

        assertEquals(Set.of(), ConsensusAbility.lackedBy(world().provider()));
        assertEquals(Set.of(), ConsensusAbility.lackedBy(broker.consensus()));
        assertEquals(
                Set.of(),
                ConsensusAbility.lackedBy(
                        broker.open(TestCluster.GROUP, TestCluster.ids(1)).group()));
    }
}

package io.gokafka.consensus.jgroups;

import io.gokafka.api.config.Settings;
import io.gokafka.tck.consensus.LeadershipRules;
import io.gokafka.tck.consensus.ReplicationRules;
import io.gokafka.tck.consensus.TestCluster;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The contract's rules for replication and leadership. In CI, {@code JGroupsRaftContractOnFilesTest} has all rules. */
class QuickContractTest implements ReplicationRules, LeadershipRules {
    private final TestCluster world;

    QuickContractTest(@TempDir Path root) {
        world = new TestCluster(new JGroupsRaftProvider(), new InMemoryStorageProvider(), root, Settings.defaults(), 3);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Override
    public TestCluster world() {
        return world;
    }
}

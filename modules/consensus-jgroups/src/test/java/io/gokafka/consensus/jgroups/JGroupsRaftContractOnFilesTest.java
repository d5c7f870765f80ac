package io.gokafka.consensus.jgroups;

import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.consensus.jgroups.library.JGroupsRaftProvider;
import org.junit.jupiter.api.Tag;

/** The plugin on JGroups-raft over the default storage. The quick tests of its guards are in the package {@code library}. */
@Tag("ci")
class JGroupsRaftContractOnFilesTest extends ShippedContract {
    @Override
    protected ConsensusProvider consensus() {
        return new JGroupsRaftProvider();
    }

    @Override
    protected StorageProvider storage() {
        return StoragePlugins.named("file");
    }
}

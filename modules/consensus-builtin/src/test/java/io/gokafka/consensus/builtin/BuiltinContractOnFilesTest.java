package io.gokafka.consensus.builtin;

import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.storage.StorageProvider;
import org.junit.jupiter.api.Tag;

/** The plugin over the default storage. */
@Tag("ci")
class BuiltinContractOnFilesTest extends ShippedContract {
    @Override
    protected ConsensusProvider consensus() {
        return new BuiltinProvider();
    }

    @Override
    protected StorageProvider storage() {
        return StoragePlugins.named("file");
    }
}

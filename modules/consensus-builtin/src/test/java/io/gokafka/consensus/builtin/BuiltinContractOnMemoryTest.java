package io.gokafka.consensus.builtin;

import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import org.junit.jupiter.api.Tag;

/** The plugin over the storage in memory. */
@Tag("long")
class BuiltinContractOnMemoryTest extends ShippedContract {
    @Override
    protected ConsensusProvider consensus() {
        return new BuiltinProvider();
    }

    @Override
    protected StorageProvider storage() {
        return new InMemoryStorageProvider();
    }
}

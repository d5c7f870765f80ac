package io.gokafka.storage.file;

import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.KillContract;
import org.junit.jupiter.api.Tag;

/** Repeatedly kills a writing process. */
@Tag("repeated")
@Tag("slow")
class KillTest extends KillContract {
    @Override
    protected StorageProvider provider() {
        return new FileStorageProvider();
    }
}

package io.gokafka.storage.file;

import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.KillContract;
import org.junit.jupiter.api.Tag;

/** A process that writes is killed, again and again. */
@Tag("repeated")
@Tag("slow")
class KillTest extends KillContract {
    @Override
    protected StorageProvider provider() {
        return new FileStorageProvider();
    }
}

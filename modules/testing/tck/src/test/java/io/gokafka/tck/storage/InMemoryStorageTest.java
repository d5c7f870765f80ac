package io.gokafka.tck.storage;

import io.gokafka.api.storage.StorageProvider;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The in-memory storage passes the contract, so tests that use it are meaningful. */
@Tag("repeated")
class InMemoryStorageTest extends StorageContract {
    private final InMemoryStorageProvider provider = new InMemoryStorageProvider();

    @Override
    protected StorageProvider provider() {
        return provider;
    }

    @Override
    protected void copyAsAfterCrash(Path from, Path to) {
        provider.copyDurable(from, to);
    }
}

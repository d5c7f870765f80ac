package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.tck.storage.PowerLossContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * The power fails while small files are written, indexed, rewritten and deleted. RocksDB does its own I/O, so each start finds the index as it was left, as
 * it was at an earlier start, or not at all.
 */
@Tag("ci")
class SharedPowerLossTest extends PowerLossContract {
    private final Random random = new Random(1);
    private final SteppedProvider provider = new SteppedProvider(this::loseSomeOf, this::direct);

    DirectWrites direct() {
        return SteppedProvider.NEVER_DIRECT.get();
    }

    @Override
    protected StorageProvider provider() {
        return provider;
    }

    @Override
    protected Settings settings() {
        return SteppedProvider.settings("2KiB");
    }

    /** Otherwise RocksDB would keep compacting while the simulated power loss lists the files. */
    @Override
    @AfterEach
    protected void processHasEnded() {
        provider.abandonAll();
    }

    private void loseSomeOf(Path index) {
        Path earlier = index.resolveSibling("../earlier-index");
        try {
            switch (random.nextInt(4)) {
                case 0 -> Indexes.delete(index);
                case 1 -> replace(index, earlier);
                case 2 -> replace(earlier, index);
                default -> {}
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void replace(Path target, Path source) throws IOException {
        Indexes.delete(target);
        Indexes.copyStorage(source, target);
    }
}

package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.config.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The power fails during direct writes, and while the shared log switches between them and the page cache. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class DirectPowerLossTest extends SharedPowerLossTest {
    @Override
    DirectWrites direct() {
        return SteppedProvider.mostlyDirect();
    }

    @Override
    protected Settings settings() {
        return SteppedProvider.settings("10KiB");
    }
}

package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthTest {
    @ParameterizedTest
    @CsvSource({
        "No space left on device, true",
        "Too many open files, true",
        "Cannot allocate memory, true",
        "Input/output error, false"
    })
    void onlyAShortageAllowsARestart(String message, boolean isTemporary) {
        Health health = new Health(_ -> {});
        var _ = health.fail("a write failed", new IOException(message));
        assertEquals(isTemporary, health.hasShortage());
    }
}

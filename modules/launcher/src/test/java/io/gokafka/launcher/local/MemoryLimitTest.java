package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemoryLimitTest {
    @Test
    void theBrokersOfALocalClusterShareTheLimitWithTheirStarter() {
        assertEquals(Map.of("GOKAFKA_MEMORY", "320m"), new MemoryLimit(1024).sharedBy(3));
    }

    @Test
    void aHeapFitsOnlyWithRoomForTheJvm() {
        assertTrue(new MemoryLimit(256).fits(128 << 20));
        assertFalse(new MemoryLimit(256).fits(160 << 20));
    }
}

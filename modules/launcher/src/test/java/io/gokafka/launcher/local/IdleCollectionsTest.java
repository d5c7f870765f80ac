package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** How often an idle broker collects its garbage. */
class IdleCollectionsTest {
    @Test
    void onlyALargeHeapIsCollectedLessOften() {
        assertEquals(20_000, IdleCollections.intervalFor(0, 64 << 20));
        assertEquals(0, IdleCollections.intervalFor(10 << 20, 24 << 20));
        assertEquals(20_000, IdleCollections.intervalFor(100 << 20, 512 << 20));
        assertEquals(80_000, IdleCollections.intervalFor(280 << 20, 512 << 20));
    }
}

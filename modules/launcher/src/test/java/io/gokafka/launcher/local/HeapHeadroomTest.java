package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** How much of the heap stays free. */
class HeapHeadroomTest {
    @Test
    void onlyABusyBrokerGetsHeadroom() {
        assertEquals(HeapHeadroom.Ratios.IDLE, HeapHeadroom.Ratios.of(1 << 20, 20 << 20));
        assertEquals(new HeapHeadroom.Ratios(75, 85), HeapHeadroom.Ratios.of(100 << 20, 20 << 20));
    }

    @Test
    void theHeadroomDoesNotGrowWithTheLiveData() {
        assertEquals(new HeapHeadroom.Ratios(50, 60), HeapHeadroom.Ratios.of(100 << 20, 128 << 20));
        assertEquals(HeapHeadroom.Ratios.IDLE, HeapHeadroom.Ratios.of(100 << 20, 4L << 30));
    }
}

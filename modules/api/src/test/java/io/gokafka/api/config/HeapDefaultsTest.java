package io.gokafka.api.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapDefaultsTest {
    private static final ConfigKey<Integer> CONNECTIONS =
            ConfigKey.integer("connections", 10_000, 1, 100_000, "").followingHeap();
    private static final ConfigKey<Long> BUFFERS =
            ConfigKey.bytes("buffers", "64MiB", 1 << 20, 1 << 30, "").followingHeap();
    private static final ConfigKey<Long> REQUEST =
            ConfigKey.bytes("request", "16MiB", 1 << 20, 1 << 30, "").followingHeap(64 << 20);

    @ParameterizedTest
    @CsvSource({
        "32, 625, 4MiB, 4MiB",
        "96, 714, 4MiB, 4MiB",
        "256, 4285, 27MiB, 16MiB",
        "512, 10000, 64MiB, 16MiB",
        "65536, 10000, 64MiB, 16MiB"
    })
    void defaultsShrinkWithTheHeapButDoNotGrow(long heapMib, String connections, String buffers, String request) {
        HeapScale heap = new HeapScale(heapMib << 20);
        assertEquals(connections, CONNECTIONS.defaultFor(heap));
        assertEquals(buffers, BUFFERS.defaultFor(heap));
        assertEquals(request, REQUEST.defaultFor(heap));
    }
}

package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class TailBufferTest {
    private static final int CAPACITY = 4 * TailBuffer.BLOCK;

    /** Bytes that depend on their place, with a period that does not divide the capacity. */
    private static ByteBuffer bytesAt(long place, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        for (int i = 0; i < count; i++) {
            bytes.put(i, (byte) (1 + (place + i) % 251));
        }
        return bytes;
    }

    /** Returns whether the cache has a range, and checks its bytes if so. */
    private static boolean has(TailBuffer cache, long place, int count) {
        ByteBuffer read = ByteBuffer.allocate(count);
        boolean isCached = cache.read(place, read);
        if (isCached) {
            assertEquals(bytesAt(place, count), read);
        }
        return isCached;
    }

    @Test
    void aRangeWhoseBeginningWasEvictedIsLeftToTheFile() throws IOException {
        TailBuffer cache = new TailBuffer(CAPACITY);
        cache.begin(1);
        cache.put(bytesAt(Place.of(1, 0), CAPACITY));
        assertTrue(has(cache, Place.of(1, 0), CAPACITY));
        cache.put(bytesAt(Place.of(1, CAPACITY), 100));
        assertFalse(has(cache, Place.of(1, 0), CAPACITY + 100));
        assertTrue(has(cache, Place.of(1, 100), CAPACITY));
        assertFalse(cache.holds(Place.of(1, 99)));
        assertTrue(cache.holds(Place.of(1, 100)));
    }

    @Test
    void earlierFilesStayUntilTheCacheIsCleared() throws IOException {
        TailBuffer cache = new TailBuffer(CAPACITY);
        for (int file = 1; file <= 6; file++) {
            cache.begin(file);
            cache.put(bytesAt(Place.startOf(file), 1000));
        }
        assertFalse(has(cache, Place.startOf(2), 1000));
        assertTrue(has(cache, Place.startOf(3), 1000));
        cache.clear();
        assertFalse(has(cache, Place.startOf(6), 1000));
    }

    @Test
    void aReaderThatIsOvertakenNeverGetsOverwrittenBytes() throws Exception {
        TailBuffer cache = new TailBuffer(CAPACITY);
        cache.begin(1);
        cache.put(bytesAt(Place.startOf(1), CAPACITY));
        AtomicLong end = new AtomicLong(Place.of(1, CAPACITY));
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 30_000; i++) {
                cache.put(bytesAt(end.get(), 1001));
                end.addAndGet(1001);
            }
        });
        do {
            var _ = has(cache, end.get() - CAPACITY, CAPACITY);
        } while (!writer.isDone());
        writer.get();
    }
}

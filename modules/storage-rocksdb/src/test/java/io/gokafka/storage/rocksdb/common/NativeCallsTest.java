package io.gokafka.storage.rocksdb.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Slow calls do not block other virtual threads. */
class NativeCallsTest {
    private final List<Thread> callers = new ArrayList<>();
    private final AtomicInteger calling = new AtomicInteger();
    private volatile boolean slow = true;

    /** Pins its carrier, as native code does. */
    private boolean lastWhileSlow() {
        calling.incrementAndGet();
        while (slow) {
            Thread.onSpinWait();
        }
        return true;
    }

    @AfterEach
    void end() throws InterruptedException {
        slow = false;
        for (Thread caller : callers) {
            caller.join();
        }
    }

    @Test
    void otherVirtualThreadsGoOnWhileCallsLast() throws InterruptedException {
        int many = 3 * Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < many; i++) {
            callers.add(Thread.startVirtualThread(() -> NativeCalls.call(this::lastWhileSlow)));
        }
        CountDownLatch others = new CountDownLatch(1000);
        for (int i = 0; i < 1000; i++) {
            callers.add(Thread.startVirtualThread(others::countDown));
        }
        assertTrue(others.await(20, TimeUnit.SECONDS), others.getCount() + " virtual threads are held up");
        assertTrue(calling.get() > 0);
    }

    @Test
    void aCallThatIsHandedOverReturnsOrThrowsAsEver() throws InterruptedException {
        List<Object> results = new ArrayList<>();
        Thread caller = Thread.startVirtualThread(() -> {
            Thread.currentThread().interrupt();
            results.add(NativeCalls.callApart(() -> "here"));
            results.add(Thread.interrupted());
            IOException thrown = assertThrows(
                    IOException.class,
                    () -> NativeCalls.callApart(() -> {
                        throw new IOException("no disk");
                    }));
            results.add(String.valueOf(thrown.getMessage()));
        });
        caller.join();
        assertEquals(List.of("here", true, "no disk"), results);
    }
}

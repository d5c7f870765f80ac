package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BusyThreadsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final BusyThreads threads = new BusyThreads(1, nanos::get);

    /** Runs a loop for two seconds at each rate, and returns whether the last step at each rate had another thread than the caller's. */
    private List<Boolean> borrowedAt(Runnable inLastStep, int... stepsPerSecond) throws Exception {
        Thread caller = Thread.currentThread();
        List<Boolean> borrowed = new ArrayList<>();
        AtomicInteger steps = new AtomicInteger();
        threads.repeat(() -> {
            int rate = stepsPerSecond[borrowed.size()];
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1) / rate);
            if (steps.incrementAndGet() > 2 * rate) {
                steps.set(0);
                borrowed.add(!Thread.currentThread().equals(caller));
            }
            if (borrowed.size() == stepsPerSecond.length) {
                inLastStep.run();
            }
            return borrowed.size() < stepsPerSecond.length;
        });
        return borrowed;
    }

    @Test
    void aLoopHasAPlatformThreadOnlyWhileItIsBusy() throws Exception {
        assertEquals(List.of(false, true, true, false, true), borrowedAt(() -> {}, 20, 100, 20, 2, 100));
    }

    @Test
    void aBusyLoopKeepsItsOwnThreadWhileAllAreLent() throws Exception {
        CompletableFuture<List<Boolean>> second = new CompletableFuture<>();
        Runnable runSecond = () -> second.complete(assertDoesNotThrow(() -> borrowedAt(() -> {}, 100)));
        assertEquals(List.of(true), borrowedAt(runSecond, 100));
        assertEquals(List.of(false), second.get());
    }

    @Test
    void aFailureReachesTheCallerAndReturnsTheThread() throws Exception {
        RuntimeException failure = new IllegalArgumentException("a bad request");
        Runnable fail = () -> {
            throw failure;
        };
        assertSame(failure, assertThrows(IllegalArgumentException.class, () -> borrowedAt(fail, 100)));
        assertEquals(List.of(true), borrowedAt(() -> {}, 100));
    }
}

package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class SharedRunsTest {
    private final AtomicInteger count = new AtomicInteger();

    @Test
    void callersThatArriveDuringARunShareTheNextOne() throws Exception {
        Semaphore started = new Semaphore(0);
        Semaphore mayFinish = new Semaphore(0);
        SharedRuns<Integer> runs = new SharedRuns<>(
                () -> {
                    started.release();
                    mayFinish.acquire();
                    return count.incrementAndGet();
                },
                Duration.ZERO);
        Future<Integer> first = runs.next();
        started.acquire();
        Future<Integer> second = runs.next();
        Future<Integer> third = runs.next();
        mayFinish.release(3);

        assertEquals(1, first.get());
        assertEquals(2, second.get());
        assertEquals(2, third.get());
        assertEquals(3, runs.next().get());
    }

    @Test
    void aFailedRunDoesNotAffectTheNext() throws Exception {
        SharedRuns<Integer> runs = new SharedRuns<>(() -> 1 / count.getAndIncrement(), Duration.ZERO);
        assertThrows(ExecutionException.class, runs.next()::get);
        assertEquals(1, runs.next().get());
    }
}

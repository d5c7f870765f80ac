package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SystemTimersTest {
    private final SystemTimers timers = new SystemTimers("test-timer");

    @AfterEach
    void close() {
        timers.close();
    }

    @Test
    void anEarlierTaskWakesTheThreadAndNeverRunsEarly() throws Exception {
        timers.after(Duration.ofDays(1), () -> {});
        for (int i = 0; i < 100; i++) {
            CompletableFuture<Long> ranAt = new CompletableFuture<>();
            long began = timers.nanos();
            timers.after(Duration.ofNanos(10_000L * i), () -> ranAt.complete(timers.nanos()));
            assertTrue(ranAt.get() - began >= 10_000L * i);
        }
    }

    @Test
    void aRepeatedTaskOutlivesItsFailureUntilTheClose() throws Exception {
        CountDownLatch runs = new CountDownLatch(2);
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        timers.every(Duration.ofMillis(1), () -> {
            runs.countDown();
            if (thread.complete(Thread.currentThread())) {
                throw new IllegalStateException("the first run fails");
            }
        });
        runs.await();
        timers.close();
        assertTrue(thread.get().join(Duration.ofSeconds(30)));
    }
}

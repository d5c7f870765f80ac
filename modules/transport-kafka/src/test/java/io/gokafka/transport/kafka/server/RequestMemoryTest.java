package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RequestMemoryTest {
    private static final Set<Thread.State> WAITS = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

    private final RequestMemory budget = new RequestMemory(100, System::nanoTime);

    private RequestMemory.Share take(long bytes) throws InterruptedException {
        return budget.isAtOnce(bytes, Duration.ZERO)
                ? budget.take(bytes)
                : budget.takeInTurn(bytes, Duration.ZERO, () -> {});
    }

    private CompletableFuture<RequestMemory.Share> later(long bytes) {
        CompletableFuture<RequestMemory.Share> taken = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                taken.complete(take(bytes));
            } catch (InterruptedException e) {
                taken.completeExceptionally(e);
            }
        });
        while (!WAITS.contains(thread.getState()) && !taken.isDone()) {
            Thread.onSpinWait();
        }
        return taken;
    }

    @Test
    void whoFindsTooLittleWaitsUntilItIsThere() throws Exception {
        RequestMemory.Share first = budget.take(40);
        RequestMemory.Share other = budget.take(20);
        CompletableFuture<RequestMemory.Share> second = later(41);
        assertFalse(second.isDone());
        first.close();
        second.get(20, TimeUnit.SECONDS).close();
        other.close();
        assertEquals(100, budget.available());
    }

    @Test
    void aLaterOneDoesNotPassAndNothingPassesAlways() throws Exception {
        RequestMemory.Share first = budget.take(40);
        RequestMemory.Share other = budget.take(20);
        CompletableFuture<RequestMemory.Share> more = later(50);
        CompletableFuture<RequestMemory.Share> small = later(1);
        assertFalse(small.isDone(), "it came after the other one");
        assertTrue(later(0).isDone());
        first.close();
        more.get(20, TimeUnit.SECONDS).close();
        small.get(20, TimeUnit.SECONDS).close();
        other.close();
    }

    @Test
    void largeOnesComeOneAtATimeAndLeaveHalfToTheOthers() throws Exception {
        RequestMemory.Share large = take(Long.MAX_VALUE);
        assertEquals(50, budget.available());
        CompletableFuture<RequestMemory.Share> second = later(51);
        budget.take(50).close();
        assertFalse(second.isDone());
        large.close();
        large.close();
        second.get(20, TimeUnit.SECONDS).close();
        assertEquals(100, budget.available());
    }

    @Test
    void slowOnesTakeHalfAtMostAndTheNextComesWhenOneIsComplete() throws Exception {
        assertFalse(budget.isAtOnce(30, Duration.ofSeconds(1)));
        RequestMemory.Share slow = budget.takeInTurn(30, Duration.ofMinutes(1), () -> {});
        CompletableFuture<RequestMemory.Share> next = CompletableFuture.supplyAsync(() -> {
            try {
                return budget.takeInTurn(30, Duration.ofMinutes(1), () -> {});
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        budget.take(50).close();
        assertEquals(70, budget.available());
        slow.arrived();
        next.get(20, TimeUnit.SECONDS).close();
        assertEquals(70, budget.available(), "the broker is at work on the first");
        slow.close();
        assertEquals(100, budget.available());
    }
}

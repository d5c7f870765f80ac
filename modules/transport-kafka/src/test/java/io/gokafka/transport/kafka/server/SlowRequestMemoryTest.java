package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SlowRequestMemoryTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final AtomicLong now = new AtomicLong(7);
    private final SlowRequestMemory slowMemory = new SlowRequestMemory(100, now::get);
    private final AtomicInteger cut = new AtomicInteger();

    private SlowRequestMemory.Grant take(int bytes, Duration expected) throws InterruptedException {
        return slowMemory.take(bytes, expected, cut::incrementAndGet);
    }

    private CompletableFuture<SlowRequestMemory.Grant> later(int bytes, Duration expected) {
        CompletableFuture<SlowRequestMemory.Grant> taken = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                taken.complete(take(bytes, expected));
            } catch (InterruptedException | RuntimeException e) {
                taken.completeExceptionally(e);
            }
        });
        while (thread.getState() != Thread.State.TIMED_WAITING && !taken.isDone()) {
            Thread.onSpinWait();
        }
        return taken;
    }

    private static SlowRequestMemory.Grant get(CompletableFuture<SlowRequestMemory.Grant> grant) throws Exception {
        return grant.get(20, TimeUnit.SECONDS);
    }

    @Test
    void theOneThatWillBeCompleteFirstIsNext() throws Exception {
        SlowRequestMemory.Grant first = take(60, Duration.ofSeconds(1));
        CompletableFuture<SlowRequestMemory.Grant> slow = later(60, MINUTE);
        CompletableFuture<SlowRequestMemory.Grant> fast = later(60, Duration.ofSeconds(2));
        first.close();
        SlowRequestMemory.Grant second = get(fast);
        assertFalse(slow.isDone());
        second.close();
        get(slow).close();
        assertEquals(0, cut.get());
    }

    @Test
    void oneThatKeepsAMuchFasterOneWaitingIsCutOff() throws Exception {
        SlowRequestMemory.Grant slow = take(60, MINUTE.multipliedBy(10));
        CompletableFuture<SlowRequestMemory.Grant> fast = later(60, Duration.ofSeconds(1));
        now.addAndGet(Duration.ofSeconds(4).toNanos());
        assertEquals(0, cut.get());
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        while (cut.get() == 0) {
            Thread.onSpinWait();
        }
        assertFalse(fast.isDone(), "its memory is taken until its connection has ended");
        slow.close();
        get(fast).close();
        assertEquals(1, cut.get());
    }

    @Test
    void oneThatIsMuchLaterThanExpectedIsTheSlowest() throws Exception {
        SlowRequestMemory.Grant late = take(60, Duration.ofSeconds(1));
        now.addAndGet(MINUTE.toNanos());
        CompletableFuture<SlowRequestMemory.Grant> next = later(60, MINUTE);
        now.addAndGet(Duration.ofSeconds(5).toNanos());
        while (cut.get() == 0) {
            Thread.onSpinWait();
        }
        late.close();
        get(next).close();
    }

    @Test
    void equallySlowOnesWaitForEachOtherAndGiveUpAfterAMinute() throws Exception {
        SlowRequestMemory.Grant first = take(60, MINUTE.multipliedBy(10));
        CompletableFuture<SlowRequestMemory.Grant> second = later(60, MINUTE.multipliedBy(10));
        now.addAndGet(MINUTE.toNanos());
        ExecutionException refused = assertThrows(ExecutionException.class, () -> get(second));
        assertInstanceOf(BadRequestException.class, refused.getCause());
        assertEquals(0, cut.get(), "the first goes on");
        first.close();
        take(100, MINUTE).close();
    }

    @Test
    void completeRequestIsNotCutOff() throws Exception {
        SlowRequestMemory.Grant complete = take(60, MINUTE);
        complete.arrived();
        CompletableFuture<SlowRequestMemory.Grant> next = later(60, Duration.ZERO);
        now.addAndGet(MINUTE.toNanos());
        assertThrows(ExecutionException.class, () -> get(next));
        assertEquals(0, cut.get());
        complete.close();
    }
}

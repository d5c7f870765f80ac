package io.gokafka.broker.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Timeouts that usually wake no timer thread. Scheduling one wakes no thread because a sentinel task is due earlier, and neither does
 * canceling it. {@link CompletableFuture#orTimeout} and a virtual thread's timed park wake a thread for both, which would happen for every
 * produced or awaited batch.
 *
 * <p>Thread-safe. One platform thread waits for the earliest timeout.
 */
public final class TimeOuts {
    /** The period of the sentinel task. Only a task that becomes the earliest wakes the timer, and the sentinel is usually the earliest. */
    private static final long SENTINEL_MILLIS = 250;

    private static final ScheduledThreadPoolExecutor TIMER = timer();
    private static final AtomicBoolean SENTINEL_SCHEDULED = new AtomicBoolean();
    private static volatile boolean used;

    private TimeOuts() {}

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1,
                Thread.ofPlatform()
                        .daemon()
                        .inheritInheritableThreadLocals(false)
                        .name("time-outs")
                        .factory());
        timer.setRemoveOnCancelPolicy(true); // a canceled timeout leaves the queue immediately
        return timer;
    }

    /** Fails a future with {@link TimeoutException} on a new virtual thread unless it completes in time. Returns the same future. */
    public static <T> CompletableFuture<T> end(CompletableFuture<T> future, Duration timeout) {
        if (!future.isDone()) {
            Future<?> end = in(timeout.toNanos(), () -> late(future));
            var _ = future.whenComplete((result, fault) -> end.cancel(false));
        }
        return future;
    }

    /** Runs a short task on the timer's thread after a delay, unless the task is canceled. */
    public static Future<?> in(long nanos, Runnable what) {
        if (!used) {
            used = true;
        }
        if (!SENTINEL_SCHEDULED.get() && SENTINEL_SCHEDULED.compareAndSet(false, true)) {
            scheduleSentinel();
        }
        return TIMER.schedule(what, nanos, TimeUnit.NANOSECONDS);
    }

    private static void scheduleSentinel() {
        used = false;
        var _ = TIMER.schedule(TimeOuts::sentinel, SENTINEL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Schedules the sentinel again while timeouts are in use. */
    private static void sentinel() {
        if (used) {
            scheduleSentinel();
        } else {
            SENTINEL_SCHEDULED.set(false);
        }
    }

    private static void late(CompletableFuture<?> future) {
        Thread.ofVirtual().name("time-out").start(() -> future.completeExceptionally(new TimeoutException()));
    }
}

package io.gokafka.simulation.runtime;

import io.gokafka.simulation.loader.Replaces;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Stand-ins for waits with a time limit. Each stand-in waits without a limit, and a simulated timer interrupts the wait. Waits without a
 * limit need no stand-in.
 */
public final class Waits {
    private static final String THREAD = "java.lang.Thread";
    private static final String CONCURRENT = "java.util.concurrent.";

    private interface Wait {
        void run() throws InterruptedException;
    }

    /** A wait that is under way. */
    static final class Limit {
        private boolean isOver;
        private boolean isInterruptedByOthers;
    }

    private Waits() {}

    /** Whether the wait has ended before its time was over. */
    private static boolean within(long nanos, Wait wait) throws InterruptedException {
        Thread thread = Thread.currentThread();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (nanos <= 0) {
            return false;
        }
        Limit limit = new Limit();
        IdentityHashMap<Thread, Limit> limits = EventLoop.current().limits;
        limits.put(thread, limit);
        SimulatedProcess.Timer timer = SimulatedProcess.current().after(nanos, () -> {
            limit.isOver = true;
            thread.interrupt();
        });
        try {
            wait.run();
            return true;
        } catch (InterruptedException e) {
            if (limit.isOver && !limit.isInterruptedByOthers) {
                return false;
            }
            throw e;
        } finally {
            timer.cancel();
            limits.remove(thread);
            if (limit.isOver && !limit.isInterruptedByOthers) {
                boolean _ = Thread.interrupted();
            }
        }
    }

    @Replaces(THREAD)
    public static void interrupt(Thread thread) {
        Limit limit = EventLoop.current().limits.get(thread);
        if (limit != null) {
            limit.isInterruptedByOthers = true;
        }
        thread.interrupt();
    }

    @Replaces(THREAD)
    public static void sleep(Duration time) throws InterruptedException {
        CountDownLatch over = new CountDownLatch(1);
        SimulatedProcess.current().after(time.toNanos(), over::countDown);
        over.await();
    }

    @Replaces(THREAD)
    public static void sleep(long millis) throws InterruptedException {
        sleep(Duration.ofMillis(millis));
    }

    @Replaces(CONCURRENT + "TimeUnit")
    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        sleep(Duration.ofNanos(unit.toNanos(time)));
    }

    /** Blocks for a time that {@link EventLoop#timerSlack} does not stretch, as a disk does. An interrupt does not end the wait. */
    public static void exactly(long nanos) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        SimulatedProcess.current().at(Clocks.nanoTime() + nanos, () -> over.complete(null));
        over.join();
    }

    @Replaces(THREAD)
    public static boolean join(Thread thread, Duration time) throws InterruptedException {
        return !thread.isAlive() || within(time.toNanos(), thread::join);
    }

    @Replaces(CONCURRENT + "locks.LockSupport")
    public static void parkNanos(long nanos) {
        if (nanos > 0) {
            Thread thread = Thread.currentThread();
            SimulatedProcess.Timer timer = SimulatedProcess.current().after(nanos, () -> LockSupport.unpark(thread));
            LockSupport.park();
            timer.cancel();
        }
    }

    @Replaces(CONCURRENT + "locks.LockSupport")
    public static void parkNanos(Object blocker, long nanos) {
        parkNanos(nanos);
    }

    @Replaces(CONCURRENT + "locks.ReentrantLock")
    public static boolean tryLock(ReentrantLock lock, long time, TimeUnit unit) throws InterruptedException {
        return lock.tryLock(0, unit) || within(unit.toNanos(time), lock::lockInterruptibly);
    }

    @Replaces(CONCURRENT + "locks.Condition")
    public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        long begin = Clocks.nanoTime();
        boolean _ = within(nanos, condition::await);
        return nanos - (Clocks.nanoTime() - begin);
    }

    @Replaces(CONCURRENT + "Semaphore")
    public static boolean tryAcquire(Semaphore semaphore, long time, TimeUnit unit) throws InterruptedException {
        return tryAcquire(semaphore, 1, time, unit);
    }

    @Replaces(CONCURRENT + "Semaphore")
    public static boolean tryAcquire(Semaphore semaphore, int permits, long time, TimeUnit unit)
            throws InterruptedException {
        return semaphore.tryAcquire(permits, 0, unit) || within(unit.toNanos(time), () -> semaphore.acquire(permits));
    }

    @Replaces(CONCURRENT + "CountDownLatch")
    public static boolean await(CountDownLatch latch, long time, TimeUnit unit) throws InterruptedException {
        return latch.getCount() == 0 || within(unit.toNanos(time), latch::await);
    }

    @Replaces(CONCURRENT + "LinkedBlockingQueue")
    @SuppressWarnings("unchecked") // the array holds an element of the queue
    public static <T> @Nullable T poll(LinkedBlockingQueue<T> queue, long time, TimeUnit unit)
            throws InterruptedException {
        @Nullable Object[] taken = {queue.poll(0, unit)};
        if (taken[0] == null) {
            boolean _ = within(unit.toNanos(time), () -> taken[0] = queue.take());
        }
        return (T) taken[0];
    }

    @Replaces(CONCURRENT + "CompletableFuture")
    public static <T> T get(CompletableFuture<T> future, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!future.isDone()) {
            CountDownLatch done = new CountDownLatch(1);
            var _ = future.whenComplete((_, _) -> done.countDown());
            if (!await(done, time, unit)) {
                throw new TimeoutException();
            }
        }
        return future.get();
    }
}

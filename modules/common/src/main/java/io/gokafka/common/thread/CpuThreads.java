package io.gokafka.common.thread;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A few platform threads for CPU work whose amount a client controls, such as handshakes, hashing, pattern matching, searches and large
 * requests. A virtual thread would occupy its carrier during such work, and so delay Raft's threads. A task must not wait for a peer, for
 * consensus or for another task.
 *
 * <p><b>Fairness.</b> Each task names its <i>source</i>, a list of keys from general to specific such as {@code List.of(user)} or {@code
 * List.of(port, address)}. Sources take 10 ms turns at each level, so a flood delays only its own source, although a running task is never
 * preempted. When the queue is full, the source with the most queued tasks loses its newest one.
 *
 * <p><b>Share of the machine.</b> Under sustained load, all instances together use about half of the processors: a thread pauses after a
 * task if more threads than that are working.
 *
 * <p><b>Lifecycle.</b> The threads are daemons that start on demand and exit after a minute without work.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
public final class CpuThreads {
    private static final int SHARE = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    private static final int MAX_THREADS = 4;
    private static final int MAX_WAITING = 4096;
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A new thread works this long without pausing, so that broker startup and waves of reconnects are not slowed down. */
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The number of threads, across all instances, that are working or pausing. */
    private static final AtomicInteger BUSY = new AtomicInteger();

    /** The instance that the current thread belongs to. */
    private static final ScopedValue<CpuThreads> OWNER = ScopedValue.newInstance();

    /** For the expensive parts of requests. The source is {@code List.of(user)}. Handshakes and passwords use {@code CryptoThreads}. */
    public static final CpuThreads REQUESTS = new CpuThreads("costly requests");

    private record Task(Runnable work, Runnable onDrop) {}

    private final String kind;
    private final int maxThreads;
    private final int maxWaiting;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasWork = lock.newCondition();
    private final FairQueue<Task> waiting = new FairQueue<>();
    private int threads;
    private int idleThreads;

    /**
     * Creates one thread per two processors, between 1 and 4, with a queue of 4,096 tasks.
     *
     * @param kind a plural noun for the tasks, used in messages and thread names
     */
    public CpuThreads(String kind) {
        this(kind, Math.min(SHARE, MAX_THREADS), MAX_WAITING);
    }

    /** Creates a pool with the given numbers of threads and queued tasks, each 1 or more. */
    public CpuThreads(String kind, int threads, int maxWaiting) {
        this.kind = kind;
        this.maxThreads = threads;
        this.maxWaiting = maxWaiting;
    }

    /**
     * Queues a task.
     *
     * @param onDrop runs instead of the task if another source displaces it from the full queue; must not block
     * @throws RejectedExecutionException if the queue is full and this source has the most tasks in it
     */
    public void execute(List<?> source, Runnable work, Runnable onDrop) {
        Task task = new Task(work, onDrop);
        @Nullable Task dropped = null;
        lock.lock();
        try {
            waiting.add(source, task);
            if (waiting.size() > maxWaiting + idleThreads) {
                dropped = waiting.takeFromLongest().item();
            }
            hasWork.signal();
            if (waiting.size() > idleThreads && threads < maxThreads) {
                Thread.ofPlatform()
                        .daemon()
                        .inheritInheritableThreadLocals(false) // all brokers in a JVM share the thread
                        .name(kind.replace(' ', '-') + "-" + threads)
                        .start(() -> ScopedValue.where(OWNER, this).run(this::work));
                threads++;
                idleThreads++;
            }
        } finally {
            lock.unlock();
        }
        if (task.equals(dropped)) {
            throw new RejectedExecutionException(overloaded());
        }
        if (dropped != null) {
            dropped.onDrop().run();
        }
    }

    /**
     * Runs a task and waits for its result, rethrowing anything that it throws. If called from one of these threads, it runs the task
     * directly.
     *
     * @throws RequestException {@code OVERLOADED} if too many tasks are queued, or {@code UNAVAILABLE} if the caller is interrupted, in
     *     which case its interrupt flag stays set
     */
    public <T> T call(List<?> source, Supplier<T> work) {
        if (OWNER.isBound() && OWNER.get().equals(this)) {
            return work.get();
        }
        FutureTask<T> result = new FutureTask<>(work::get);
        try {
            execute(source, result, () -> result.cancel(false));
            return result.get();
        } catch (RejectedExecutionException | CancellationException _) {
            throw new RequestException(ErrorCode.OVERLOADED, overloaded());
        } catch (InterruptedException _) {
            result.cancel(false);
            Thread.currentThread().interrupt();
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "interrupted while queued behind other " + kind + "; try again");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        }
    }

    private String overloaded() {
        return "too many " + kind + " are queued (" + maxWaiting + "); try again later";
    }

    private void work() {
        long workedNanos = 0;
        for (long nanos = runNext(false); nanos >= 0; nanos = runNext(workedNanos > BURST_NANOS)) {
            workedNanos += nanos;
        }
    }

    /** Returns the time that the task took, or -1 if the thread should exit. */
    private long runNext(boolean mayPause) {
        FairQueue.@Nullable Entry<Task> next = awaitTask();
        if (next == null) {
            return -1;
        }
        BUSY.incrementAndGet();
        long start = System.nanoTime();
        try {
            next.item().work().run();
        } catch (RuntimeException | Error e) {
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
        }
        long nanos = System.nanoTime() - start;
        if (mayPause) {
            rest(restNanos(nanos, BUSY.get(), SHARE));
        }
        BUSY.decrementAndGet();
        lock.lock();
        try {
            waiting.charge(next.source(), nanos);
            idleThreads++;
        } finally {
            lock.unlock();
        }
        return nanos;
    }

    /** The pause after a task that limits {@code busy} threads to {@code share} processors. */
    static long restNanos(long workedNanos, int busy, int share) {
        return Math.clamp(workedNanos * (busy - share) / share, 0, MAX_PAUSE_NANOS);
    }

    private static void rest(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private FairQueue.@Nullable Entry<Task> awaitTask() {
        lock.lock();
        try {
            long left = IDLE_NANOS;
            while (waiting.size() == 0 && left > 0) {
                try {
                    left = hasWork.awaitNanos(left);
                } catch (InterruptedException _) {
                    left = 0;
                }
            }
            idleThreads--;
            if (waiting.size() == 0) {
                threads--;
                return null;
            }
            return waiting.takeNext();
        } finally {
            lock.unlock();
        }
    }
}

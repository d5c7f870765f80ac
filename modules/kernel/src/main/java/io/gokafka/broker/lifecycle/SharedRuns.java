package io.gokafka.broker.lifecycle;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Gives each caller the result of a run that starts after its call, so that no result is older than the question. Callers share runs, and
 * only one run is active at a time, which bounds the work however many callers there are.
 *
 * <p>Threading: thread-safe. Runs take place on a virtual thread that exists only while there are callers.
 */
final class SharedRuns<T> {
    private final Callable<T> task;
    private final Duration pause;

    // Guarded by this.
    private @Nullable FutureTask<T> next;
    private boolean isRunning;

    /** @param pause the minimum time between two runs */
    SharedRuns(Callable<T> task, Duration pause) {
        this.task = task;
        this.pause = pause;
    }

    /** The result of the next run. Other callers share it, so do not cancel it. */
    synchronized Future<T> next() {
        FutureTask<T> run = next == null ? new FutureTask<>(task) : next;
        next = run;
        if (!isRunning) {
            isRunning = true;
            Thread.startVirtualThread(this::runWhileWanted);
        }
        return run;
    }

    private void runWhileWanted() {
        for (FutureTask<T> run = take(); run != null; run = take()) {
            run.run();
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private synchronized @Nullable FutureTask<T> take() {
        FutureTask<T> run = next;
        next = null;
        isRunning = run != null;
        return run;
    }
}

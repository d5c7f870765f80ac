package io.gokafka.distribution.queues;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Tasks on threads of their own, whose failures reach the test. Only the owner's thread starts them and waits for them. */
final class Tasks implements AutoCloseable {
    private final List<CompletableFuture<Void>> started = new ArrayList<>();
    private volatile boolean open = true;

    void start(Runnable task) {
        started.add(CompletableFuture.runAsync(task, Thread.ofPlatform().daemon()::start));
    }

    /** A task without an end of its own runs while this is true. */
    boolean isOpen() {
        return open;
    }

    /** Throws an error, because a wait would take an exception for "not yet". */
    void assertNoneFailed() {
        for (CompletableFuture<Void> task : started) {
            if (task.isCompletedExceptionally()) {
                throw new AssertionError(task.exceptionNow());
            }
        }
    }

    /** Waits for the end of all tasks. */
    @Override
    public void close() {
        open = false;
        CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new))
                .orTimeout(10, TimeUnit.MINUTES)
                .join();
    }
}

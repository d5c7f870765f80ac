package io.gokafka.consensus.jgroups.stack;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives each task a thread of its own, and starts the next thread only when the last thread has got a processor. A task that blocks delays no other
 * task.
 *
 * <p>A broker's failure gives thousands of groups work at once. As many new virtual threads would hold up each other virtual thread for seconds, and
 * also each platform thread that shares a lock with one. The peers would take that delay for the next failure.
 *
 * <p><b>Threading.</b> Safe for use by several threads; takes no lock.
 */
final class ChainedThreads implements Executor {
    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    /** @param threads starts a thread for each task */
    ChainedThreads(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (waiting.getAndIncrement() == 0) {
            threads.execute(this::runNext);
        }
    }

    private void runNext() {
        Runnable task = tasks.remove();
        if (waiting.decrementAndGet() > 0) {
            threads.execute(this::runNext);
        }
        task.run();
    }
}

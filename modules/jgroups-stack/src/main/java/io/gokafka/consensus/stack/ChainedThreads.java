package io.gokafka.consensus.stack;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs each task on its own thread, but starts the next thread only once the previous one is running. A task that blocks delays no other.
 *
 * <p>A broker's failure gives thousands of groups work at once. Starting that many virtual threads together would stall all other virtual
 * threads for seconds, along with any platform thread that shares a lock with one. Peers would mistake the stall for another failure.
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

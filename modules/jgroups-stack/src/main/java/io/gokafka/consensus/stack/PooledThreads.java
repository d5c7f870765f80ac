package io.gokafka.consensus.stack;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each task at once: on one of a few platform threads, or on a virtual thread while all of those are busy.
 *
 * <p>This is for short tasks that write to a socket or fsync a file. On a platform thread such a task costs one wake-up, whereas a virtual
 * thread also wakes other carriers that find nothing to do.
 *
 * <p><b>Threading.</b> Safe for use by several threads. Idle threads end by themselves.
 */
final class PooledThreads {

    private static final int IDLE_SECONDS = 10;

    private PooledThreads() {}

    static Executor of(String name, int maxPlatformThreads) {
        return new ThreadPoolExecutor(
                0,
                maxPlatformThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory(),
                (task, _) -> Thread.ofVirtual().name(name).start(task));
    }
}

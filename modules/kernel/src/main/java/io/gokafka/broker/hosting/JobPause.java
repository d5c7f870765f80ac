package io.gokafka.broker.hosting;

import java.util.concurrent.locks.LockSupport;

/**
 * Makes all threads of {@link PartitionJobs} pause together periodically, so that requests are served while thousands of logs are opened.
 *
 * <p>A job that only reads files never gives up its carrier. It is not enough that each thread yields or sleeps on its own: a carrier of JDK 25 takes
 * tasks from one queue until that is empty ({@code ForkJoinPool.runWorker}). Threads that take turns keep their queue filled, and a thread that a
 * socket has woken waits in another queue for seconds.
 *
 * <p>Threading: safe for use by several threads.
 */
final class JobPause {
    private static final long PERIOD_NANOS = 25_000_000;
    private static final long PAUSE_NANOS = 1_000_000;

    private volatile long until = System.nanoTime();

    /** The number of the current period, which is the same for all threads. */
    static long period() {
        return Math.floorDiv(System.nanoTime(), PERIOD_NANOS);
    }

    /**
     * Pauses once in each period. Each thread that begins its pause extends the other threads' pause. An interrupt ends the pause, and stays set.
     *
     * @param last the period of this thread's last pause
     * @return the new value for {@code last}
     */
    @SuppressWarnings("ThreadPriorityCheck") // the yield lets the carrier finish what the jobs have started
    long onceAPeriod(long last) {
        if (period() == last) {
            return last;
        }
        Thread.yield();
        until = System.nanoTime() + PAUSE_NANOS;
        while (until - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
        return period();
    }
}

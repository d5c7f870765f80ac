package io.gokafka.consensus.jgroups.stack;

import io.gokafka.raft.replica.Timers;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The system's clocks, and one platform thread for delayed tasks. Safe for use by several threads. Tasks are dropped after {@link #close}. */
public final class SystemTimers implements Timers {
    private final ScheduledThreadPoolExecutor timer;
    private final boolean hasSlack;

    /** The thread starts with the first task. */
    public SystemTimers(String threadName) {
        this(threadName, false);
    }

    /** Timers with {@link TimerSlack}. */
    static SystemTimers withSlack(String threadName) {
        return new SystemTimers(threadName, true);
    }

    private SystemTimers(String threadName, boolean hasSlack) {
        this.hasSlack = hasSlack;
        timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(threadName).factory(), new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        long nanos = hasSlack ? TimerSlack.delay(nanos(), delay.toNanos()) : delay.toNanos();
        var _ = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /** Runs a task again and again, with a pause before each run. */
    public void every(Duration pause, Runnable task) {
        var _ = timer.scheduleWithFixedDelay(task, pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Ends the thread. */
    public void close() {
        timer.shutdownNow();
    }
}

package io.gokafka.consensus.stack;

import io.gokafka.raft.replica.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The system's clocks, and one platform thread for delayed tasks. Tasks are dropped after {@link #close}.
 *
 * <p><b>Threading.</b> Safe for use by several threads; takes no lock. The JDK's scheduled executor has a single lock, on which a thread
 * that receives packets would wait for seconds behind the virtual threads of many elections.
 */
public final class SystemTimers implements Timers {
    private static final System.Logger LOG = System.getLogger(SystemTimers.class.getName());

    /** Keeps the times far from an overflow. */
    private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 4;

    /** A deadline in nanoseconds since {@link #origin}. Tasks with the same deadline run in submission order. */
    private record Due(long nanos, long number) {}

    private final ConcurrentNavigableMap<Due, Runnable> tasks =
            new ConcurrentSkipListMap<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::number));
    private final AtomicLong numbers = new AtomicLong();
    private final long origin = System.nanoTime();
    private final Thread thread;
    private final boolean hasSlack;
    private volatile boolean isClosed;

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
        thread = Thread.ofPlatform().daemon().name(threadName).unstarted(this::work);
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
        long now = nanos();
        long nanos = Math.min(delay.toNanos(), MAX_DELAY_NANOS);
        at(now + (hasSlack ? TimerSlack.delay(now, nanos) : nanos), task);
    }

    /** Runs a task repeatedly, with a fixed delay before each run. */
    public void every(Duration pause, Runnable task) {
        at(nanos() + pause.toNanos(), () -> {
            run(task);
            every(pause, task);
        });
    }

    private void at(long nanos, Runnable task) {
        if (isClosed) {
            return;
        }
        Due due = new Due(nanos - origin, numbers.getAndIncrement());
        tasks.put(due, task);
        if (due.number == 0) {
            thread.start();
        } else if (tasks.lowerKey(due) == null) {
            LockSupport.unpark(thread);
        }
    }

    private void work() {
        while (!isClosed) {
            Map.Entry<Due, Runnable> first = tasks.firstEntry();
            long wait = first == null ? MAX_DELAY_NANOS : first.getKey().nanos - (nanos() - origin);
            if (first != null && wait <= 0) {
                tasks.remove(first.getKey());
                run(first.getValue());
            } else {
                LockSupport.parkNanos(this, wait);
            }
        }
        tasks.clear();
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) { // the other tasks belong to other groups
            LOG.log(System.Logger.Level.ERROR, "Consensus timer task failed", e);
        }
    }

    /** Ends the thread. */
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}

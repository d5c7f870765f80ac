package io.gokafka.broker.thread;

import io.gokafka.api.storage.Shortage;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Does one thing again and again on a virtual thread: soon after each {@link #wake}, and at the latest after an interval. What
 * happens while it works makes it work once more. A failure is logged, and it goes on.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class Worker implements Loop, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());

    private static final long[] STEP_NANOS = {1_000_000_000, 500_000_000, 100_000_000};
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    /** What it does; may block. */
    public interface Task {
        /** Does it once. */
        void run() throws InterruptedException;
    }

    private final Semaphore signal = new Semaphore(0);
    private final Task task;
    private final Supplier<Duration> interval;
    private final Thread thread;
    private volatile boolean closed;

    private Worker(String name, Supplier<Duration> interval, Task task) {
        this.task = task;
        this.interval = interval;
        this.thread = Thread.ofVirtual().name(name).unstarted(this::work);
    }

    /** Starts one; it works at once. */
    public static Worker start(String name, Duration interval, Task task) {
        Worker worker = of(name, interval, task);
        worker.begin();
        return worker;
    }

    /** Makes one that works from {@link #begin} on, for an owner whose parts wake it. */
    public static Worker of(String name, Duration interval, Task task) {
        return new Worker(name, () -> interval, task);
    }

    /** Like {@link #of}, for a short interval that matters only while there is activity. Otherwise it works once a second. */
    public static Worker whileActive(String name, Duration interval, Activity activity, Task task) {
        Worker worker = new Worker(name, () -> activity.isRecent() ? interval : IDLE_INTERVAL, task);
        activity.onResume(worker::wake);
        return worker;
    }

    /** Starts it, once; it works at once. */
    @Override
    public void begin() {
        thread.start();
    }

    /** Works once, as if the interval had passed, and returns whether it had been woken. A closed worker does nothing. */
    @Override
    public boolean step() throws InterruptedException {
        if (closed) {
            return false;
        }
        boolean wasWoken = signal.drainPermits() > 0;
        attempt();
        return wasWoken;
    }

    /** The name of the worker's thread. */
    public String name() {
        return thread.getName();
    }

    /** Makes it work soon; cheap, for any thread. */
    public void wake() {
        signal.release();
    }

    /** Interrupts what it does, and waits for its end. */
    @Override
    public void close() {
        closed = true;
        if (!thread.isAlive()) {
            return;
        }
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void work() {
        try {
            while (!closed) {
                step();
                signal.tryAcquire(pauseNanos(interval.get(), System.nanoTime()), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends a pause of whole steps up to one step early, so that the workers of an idle broker share their wake-ups. */
    static long pauseNanos(Duration interval, long now) {
        long nanos = TimeUnit.NANOSECONDS.convert(interval);
        for (long step : STEP_NANOS) {
            if (nanos % step == 0) {
                return nanos - Math.floorMod(now, step);
            }
        }
        return nanos;
    }

    private void attempt() throws InterruptedException {
        try {
            task.run();
        } catch (RuntimeException e) {
            if (closed) {
                return;
            }
            if (Shortage.isCauseOf(e)) { // no defect, and it may take a while
                LOG.log(Level.WARNING, "{0} will retry: {1}", thread.getName(), e.toString());
            } else {
                LOG.log(Level.WARNING, thread.getName() + " failed and will retry: " + e, e);
            }
        }
    }
}

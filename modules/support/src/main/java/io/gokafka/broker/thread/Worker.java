package io.gokafka.broker.thread;

import io.gokafka.common.file.Shortage;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs a task repeatedly on a virtual thread: soon after each {@link #wake}, and at least once per interval. A wake-up during a run causes
 * another run. Failures are logged, and do not stop the worker.
 *
 * <p>Thread-safe.
 */
public final class Worker implements Loop, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());

    private static final long[] STEP_NANOS = {1_000_000_000, 500_000_000, 100_000_000};
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    /** The work to repeat, which may block. */
    public interface Task {
        /** Runs the task once. */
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

    /** Creates and starts a worker, whose first run is immediate. */
    public static Worker start(String name, Duration interval, Task task) {
        Worker worker = of(name, interval, task);
        worker.begin();
        return worker;
    }

    /** Creates a worker that does not run until {@link #begin}, for an owner whose components need to wake it. */
    public static Worker of(String name, Duration interval, Task task) {
        return new Worker(name, () -> interval, task);
    }

    /** Like {@link #of}, for a short interval that matters only while there is activity. Otherwise it runs once a second. */
    public static Worker whileActive(String name, Duration interval, Activity activity, Task task) {
        Worker worker = new Worker(name, () -> activity.isRecent() ? interval : IDLE_INTERVAL, task);
        activity.onResume(worker::wake);
        return worker;
    }

    /** Starts the worker, whose first run is immediate. Call this only once. */
    @Override
    public void begin() {
        thread.start();
    }

    /** Runs the task once, as if the interval had passed, and returns whether it had been woken. A closed worker does nothing. */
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

    /** Triggers a run soon. Cheap, and may be called from any thread. */
    public void wake() {
        signal.release();
    }

    /** Interrupts the task, and waits for the thread to exit. */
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

    /** Shortens a pause of whole steps by up to one step, so that the workers of an idle broker share their wake-ups. */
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
            if (Shortage.isCauseOf(e)) { // not a bug, and it may last a while
                LOG.log(Level.WARNING, "{0} will retry: {1}", thread.getName(), e.toString());
            } else {
                LOG.log(Level.WARNING, thread.getName() + " failed and will retry: " + e, e);
            }
        }
    }
}

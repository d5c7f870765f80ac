package io.gokafka.simulation.runtime;

import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.world.Scheduler;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A process: virtual threads and timers that pause and die together. A thread runs until it blocks. A thread that is ready again waits
 * for its turn as on a busy machine: mostly for microseconds, sometimes much longer.
 */
public final class SimulatedProcess {
    /** What a thread does. */
    public interface Task {
        /** May block. Any exception but an interrupt fails the run. */
        void run() throws InterruptedException;
    }

    /** A task that is due later. */
    public static final class Timer {
        private @Nullable Runnable task;

        private Timer(Runnable task) {
            this.task = task;
        }

        private void fire() {
            Runnable due = task;
            task = null;
            if (due != null) {
                due.run();
            }
        }

        /** The task does not run, unless the task has run already. */
        public void cancel() {
            task = null;
        }
    }

    private static final Constructor<?> THREAD_BUILDER = threadBuilder();
    /** Most threads end after a few turns. Only a thread that lives longer may starve. */
    private static final int TURNS_OF_A_SHORT_LIFE = 8;

    private static final Contention BUSY = new Contention(0, 400);

    private final EventLoop loop;
    private final Scheduler scheduler;
    private final String name;
    private final List<Runnable> deferred = new ArrayList<>();
    private final List<Runnable> atDeath = new ArrayList<>();
    private Contention contention = Contention.NONE;
    private long busyUntil;
    private long clockOffsetMillis;
    private @Nullable Object owner;
    private boolean paused;
    private boolean dead;

    /** A process without threads. */
    public SimulatedProcess(EventLoop loop, String name) {
        this.loop = loop;
        this.scheduler = loop.scheduler();
        this.name = name;
    }

    /** The process whose turn it is. */
    public static SimulatedProcess current() {
        return EventLoop.current().running();
    }

    /** The JDK has no public way to give virtual threads a scheduler. */
    private static Constructor<?> threadBuilder() {
        try {
            Constructor<?> constructor = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                    .getDeclaredConstructor(Executor.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(
                    "cannot schedule virtual threads: run Java with --add-opens java.base/java.lang=ALL-UNNAMED", e);
        }
    }

    Thread.Builder.OfVirtual newThread() {
        try {
            return ((Thread.Builder.OfVirtual) THREAD_BUILDER.newInstance(new ThreadScheduler()))
                    .uncaughtExceptionHandler((_, thrown) -> loop.fail(thrown));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts a thread of this process. */
    public Thread start(String threadName, Task task) {
        return newThread().name(threadName).start(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // an interrupt asks the thread to end
            }
        });
    }

    /** The scheduler of one thread. */
    private final class ThreadScheduler implements Executor {
        private int count;
        private boolean isStarved;

        @Override
        public void execute(Runnable turn) {
            if (loop.isCalledFromOutside()) {
                loop.fail(new Violation(
                        "a thread of " + name + " has blocked inside of synchronized code, which is not repeatable"));
                return;
            }
            if (++count == TURNS_OF_A_SHORT_LIFE) {
                isStarved = scheduler.below(3) == 0;
            }
            boolean isBusy = count >= TURNS_OF_A_SHORT_LIFE && scheduler.now() < busyUntil;
            long delay = isBusy ? BUSY.delay(scheduler, true) : contention.delay(scheduler, isStarved);
            at(scheduler.now() + delay, turn);
        }
    }

    /** Runs a task that does not block at a time of the simulation. The task waits while the process is paused. */
    public void at(long nanos, Runnable task) {
        scheduler.at(nanos, name, name, () -> run(task));
    }

    /** Sets a timer for a task that does not block. Timers are subject to {@link EventLoop#timerSlack}. */
    public Timer after(long nanos, Runnable task) {
        Timer timer = new Timer(task);
        loop.set(this, nanos, timer::fire);
        return timer;
    }

    private void run(Runnable task) {
        if (dead) {
            return;
        }
        if (paused) {
            deferred.add(task);
        } else {
            loop.enter(this);
            task.run();
        }
    }

    /** Sets how long the threads wait for a processor. */
    public void contention(Contention now) {
        contention = now;
    }

    /** Starves all long-lived threads for some nanoseconds. */
    public void beBusy(long nanos) {
        busyUntil = scheduler.now() + nanos;
    }

    /** Sets how far the wall clock of this process is ahead, in milliseconds. */
    public void clockOffset(long millis) {
        clockOffsetMillis = millis;
    }

    long clockOffsetMillis() {
        return clockOffsetMillis;
    }

    /** Notes what this process runs, for code that is told nothing but finds the {@link #current} process. */
    public void owner(Object now) {
        owner = now;
    }

    /** What this process runs. */
    public <T> T owner(Class<T> type) {
        return type.cast(java.util.Objects.requireNonNull(owner));
    }

    /** As SIGSTOP. */
    public void pause() {
        paused = true;
    }

    /** As SIGCONT. */
    public void resume() {
        paused = false;
        deferred.forEach(task -> at(scheduler.now(), task));
        deferred.clear();
    }

    /** As SIGKILL: no thread of the process takes another step after the present one. */
    public void kill() {
        dead = true;
        deferred.clear();
        atDeath.forEach(Runnable::run);
        atDeath.clear();
    }

    /** Adds what the operating system does when the process dies. */
    public void atDeath(Runnable task) {
        atDeath.add(task);
    }

    /** Whether the process is paused. */
    public boolean isPaused() {
        return paused;
    }

    /** Whether the process was killed. */
    public boolean isDead() {
        return dead;
    }

    @Override
    public String toString() {
        return name;
    }
}

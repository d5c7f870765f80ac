package io.gokafka.transport.kafka.server;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lends platform threads to the loops of busy connections. The kernel wakes a platform thread directly, whereas waking a virtual thread
 * also wakes the poller and idle carriers. A platform thread that waits for the disk also keeps no carrier from other clients.
 *
 * <p>The number of threads is bounded, and all other loops stay on their virtual threads. Thread-safe.
 */
final class BusyThreads {
    /** A loop moves to a platform thread at this many steps per second, and back below {@link #QUIET_STEPS}. */
    static final int BUSY_STEPS = 40;

    static final int QUIET_STEPS = 10;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** One turn of a loop, such as reading a request. */
    interface Step {
        /** Returns whether the loop continues. */
        boolean run() throws IOException, InterruptedException;
    }

    /** Counts a loop's steps in windows of a second. Used by whichever thread runs the loop. */
    private final class Pace {
        private long since = nanos.getAsLong();
        private long steps;
        private boolean isBusy;

        boolean isBusyAfterStep() {
            long elapsed = nanos.getAsLong() - since;
            steps++;
            if (elapsed >= SECOND) {
                isBusy = steps * SECOND / elapsed >= (isBusy ? QUIET_STEPS : BUSY_STEPS);
                since += elapsed;
                steps = 0;
            }
            return isBusy;
        }
    }

    private final Semaphore free;
    private final LongSupplier nanos;

    /** @param nanos a clock like {@link System#nanoTime} */
    BusyThreads(int maxThreads, LongSupplier nanos) {
        this.free = new Semaphore(maxThreads);
        this.nanos = nanos;
    }

    /** Enough for a few producers and consumers per core, each of which reads and writes. */
    static int usualMax() {
        return Math.clamp(8L * Runtime.getRuntime().availableProcessors(), 16, 128);
    }

    /** Repeats a step until it returns false or throws. The steps run one at a time, but not necessarily on the caller's thread. */
    void repeat(Step step) throws IOException, InterruptedException {
        Pace pace = new Pace();
        boolean more = true;
        while (more) {
            more = step.run() && (!pace.isBusyAfterStep() || !free.tryAcquire() || repeatWhileBusy(step, pace));
        }
    }

    private boolean repeatWhileBusy(Step step, Pace pace) throws IOException, InterruptedException {
        FutureTask<Boolean> steps = new FutureTask<>(() -> {
            boolean more;
            do {
                more = step.run();
            } while (more && pace.isBusyAfterStep());
            return more;
        });
        try {
            if (!start(steps)) {
                pace.isBusy = false;
                return true;
            }
            return steps.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case InterruptedException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw new IllegalStateException(e);
            }
        } finally {
            free.release();
        }
    }

    private static boolean start(Runnable steps) {
        try {
            Thread.ofPlatform().daemon().name(Thread.currentThread().getName()).start(steps);
            return true;
        } catch (OutOfMemoryError _) {
            return false; // the operating system allows no more threads
        }
    }
}

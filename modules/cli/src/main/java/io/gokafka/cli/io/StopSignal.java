package io.gokafka.cli.io;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command shut down gracefully on Ctrl-C and SIGTERM. Once the shutdown hooks finish, the JVM exits with the conventional code of
 * 128 plus the signal number.
 *
 * <p>Thread-safe.
 */
public final class StopSignal {
    private final CountDownLatch finished = new CountDownLatch(1);

    /**
     * Registers an action to run on a signal, after which the process waits for the command to finish.
     *
     * @param stop makes the command finish soon; called on another thread
     * @param timeout how long to wait
     */
    public void onStop(Runnable stop, Duration timeout) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stopAndWait(stop, timeout), "stop"));
    }

    /** Signals that the command has finished. */
    public void finished() {
        finished.countDown();
    }

    private void stopAndWait(Runnable stop, Duration timeout) {
        if (finished.getCount() == 0) {
            return; // a normal exit, not a signal
        }
        stop.run();
        try {
            // Exit even if the command is late: whoever sent the signal wants that more than a clean shutdown.
            var _ = finished.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.gokafka.cli.io;

import io.gokafka.common.time.Deadline;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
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
    /** Wrappers such as npm and timeout forward a Ctrl-C that the terminal has already delivered. */
    private static final Duration ECHO = Duration.ofMillis(200);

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

    /**
     * Runs an action on each further Ctrl-C, which the JVM ignores once it is shutting down. Call it from a {@linkplain #onStop stop
     * action}. It does nothing on a JVM without {@code sun.misc.Signal}, which is used reflectively because javac always warns about it.
     */
    public void onNextInterrupt(Runnable action) {
        Deadline echo = Deadline.in(ECHO);
        Runnable unlessEcho = () -> {
            if (echo.passed()) {
                action.run();
            }
        };
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(unlessEcho);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("INT"),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(run, 0, signal)));
        } catch (ReflectiveOperationException _) {
            // The first signal still takes effect.
        }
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

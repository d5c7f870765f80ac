package io.gokafka.test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs brokers, in this JVM or in another. The other end is the class {@code TestHost} of the module {@code io.gokafka.launcher}, which
 * defines the commands. Only strings are exchanged, so the broker's classes never meet the test's.
 *
 * <p>Thread-safe.
 */
interface Host {
    String MODULE = "io.gokafka.launcher";
    String PACKAGE = MODULE + ".embedded";

    /** Sends a command and waits for the response. Throws {@link IllegalStateException} if none arrives. */
    List<String> call(List<String> command);

    /** False once the host has exited, along with its brokers. */
    boolean isAlive();

    /** Ignores interrupts, because brokers that started without the caller's knowledge would never be closed. */
    static <T> T await(CompletableFuture<T> answer) {
        int minutes = 5;
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IllegalStateException(cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the test broker did not respond within " + minutes + " minutes", e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Starts a daemon thread that inherits neither a class loader nor thread-local values from the test. */
    static Thread startThread(String name, ClassLoader context, Runnable task) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(context);
        thread.start();
        return thread;
    }
}

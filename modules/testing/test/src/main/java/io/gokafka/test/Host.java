package io.gokafka.test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs brokers, in this JVM or in another. The other end is the class {@code TestHost} of the module {@code io.gokafka.launcher}, which defines the
 * commands. Only strings pass, so no class of a broker meets a class of the test.
 *
 * <p>Threading: safe for use by several threads.
 */
interface Host {
    String MODULE = "io.gokafka.launcher";
    String PACKAGE = MODULE + ".embedded";

    /** Sends a command, and waits for the answer. Throws {@link IllegalStateException} when no answer comes. */
    List<String> call(List<String> command);

    /** False when the host has ended, and its brokers with it. */
    boolean isAlive();

    /** An interrupt does not end the wait: brokers that start behind the caller's back would never be closed. */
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

    /** Starts a daemon thread that takes no class loader and no thread-local value from the test. */
    static Thread startThread(String name, ClassLoader context, Runnable task) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(context);
        thread.start();
        return thread;
    }
}

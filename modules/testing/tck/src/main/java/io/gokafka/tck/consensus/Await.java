package io.gokafka.tck.consensus;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for the effects of other threads or processes, and fails on a timeout. */
public final class Await {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 2_000_000;
    private static final Duration REMOTE_POLL = Duration.ofMillis(50);

    private Await() {}

    /** Waits until a condition holds. */
    public static void until(String what, BooleanSupplier condition) {
        value(what, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Waits for a condition that queries another process, checking it at least once and then every 50 ms. A condition that throws an
     * exception counts as false, but an {@link Error} ends the wait.
     *
     * @throws IllegalStateException after the timeout, with the last attempt's exception as its cause, or if the thread is interrupted
     */
    public static void until(String what, Duration timeout, Callable<Boolean> condition) {
        until(() -> what, timeout, condition);
    }

    /** Like {@link #until(String, Duration, Callable)}, with a message that is built only after the timeout. */
    public static void until(Supplier<String> what, Duration timeout, Callable<Boolean> condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            Exception failure = null;
            try {
                if (condition.call()) {
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                failure = e;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted", failure);
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new IllegalStateException("not within " + timeout.toSeconds() + " s: " + what.get(), failure);
            }
            LockSupport.parkNanos(REMOTE_POLL.toNanos());
        }
    }

    /** Waits until there is a value. */
    public static <T> T value(String what, Supplier<Optional<T>> source) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (System.nanoTime() < deadline) {
            Optional<T> value = source.get();
            if (value.isPresent()) {
                return value.get();
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw new AssertionError("waited " + LIMIT.toSeconds() + " s in vain for: " + what);
    }

    /**
     * The outcome of a future.
     *
     * @param <T> the type of its result
     */
    public sealed interface Outcome<T> {
        /** It has a result. */
        record Success<T>(T result) implements Outcome<T> {}

        /** It failed. */
        record Failure<T>(Throwable why) implements Outcome<T> {}
    }

    /** Waits for a future's outcome, which may be a failure. */
    public static <T> Outcome<T> outcome(CompletableFuture<T> future) {
        try {
            return new Outcome.Success<>(future.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            return new Outcome.Failure<>(e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("not complete after " + LIMIT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** The result of a future. */
    public static <T> T result(CompletableFuture<T> future) {
        try {
            return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError("failed: " + e.getCause(), e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("not complete after " + LIMIT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Why a future failed. */
    public static Throwable failure(CompletableFuture<?> future) {
        try {
            Object result = future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            throw new AssertionError("succeeded with " + result);
        } catch (ExecutionException e) {
            return e.getCause() == null ? e : e.getCause();
        } catch (TimeoutException e) {
            throw new AssertionError("not complete after " + LIMIT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
